import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

interface ErrorCode {
  readonly type: string;
  readonly code: number;
  readonly retriable: boolean;
}

interface ProtocolErrors {
  readonly errorCodes: readonly ErrorCode[];
  createErrorFromCode(code: number): Error;
}

/** The error codes of a broker and the errors that KafkaJS creates from them, also untyped. */
export const { errorCodes, createErrorFromCode } = require('kafkajs/src/protocol/error.js') as ProtocolErrors;

/** Calls, calls again and wraps what it is thrown as a producer does. */
export const createRetry = require('kafkajs/src/retry/index.js') as (options: {
  readonly retries: number;
  readonly initialRetryTime: number;
}) => <T>(work: () => Promise<T>) => Promise<T>;
