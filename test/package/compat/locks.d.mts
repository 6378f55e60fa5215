import type { Application } from './application.mjs';
import type { Workshop } from './workshop.mjs';

/** The part of locks.mjs that TypeScript tests use. */
export function installLocked(workshop: Workshop, name: string, source: string): Promise<Application>;

export const lockedApplications: Readonly<Record<string, unknown>>;

export function readLock(name: string): Promise<object>;
