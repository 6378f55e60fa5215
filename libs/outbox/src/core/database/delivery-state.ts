// Values of the queue's `status` column. They are stored data, so changing one needs a migration. Statements interpolate
// them instead of binding them, because a generic plan can use a partial index only with a literal.

/** Waiting or leased. */
export const PENDING = 0;
/** A dead letter. */
export const DEAD = 1;
/** Delivered, and kept because of `completion: 'keep'`. */
export const DONE = 2;
