/** Lanes of each destination; a power of two. Part of the stored data: changing it needs a migration. */
export const LANES = 32;

/** The token of a lane that all current dispatchers hold together, to exclude dispatchers of version 0.1.0. */
export const SHARED_LANE = -1;
