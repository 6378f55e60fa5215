/** What an application has besides Nest and TypeORM. */
export type Addition = 'nothing' | 'async-local-storage' | 'library';

/** Asks the process to run `find()` this many times, one after the other. */
export interface FindRequest {
  readonly finds: number;
}

/** The response to a request, and the first message of a process that has started. */
export interface FindReport {
  /** User and system time of all threads since the process started. */
  readonly cpuMicroseconds: number;
}
