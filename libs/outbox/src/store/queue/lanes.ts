/** Lanes of each destination; a power of two. Part of the stored data: changing it needs a migration. */
export const LANES = 32;
