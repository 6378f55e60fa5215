// NestJS, TypeORM and class-validator read what decorators wrote through this polyfill.
import 'reflect-metadata';
import { ConsoleLogger, LOG_LEVELS, Logger } from '@nestjs/common';
import { context, metrics, propagation, trace } from '@opentelemetry/api';
import { afterAll } from 'vitest';
import { endAllChildren } from './child-process.js';
import { holdLog } from './held-log.js';

holdLog();

// Nest's logger and its levels are static, so a file would inherit those of the last application in its process.
Logger.overrideLogger(new ConsoleLogger());
Logger.overrideLogger([...LOG_LEVELS]);

// For each file: several share a process, in which a module is loaded once.
afterAll(() => endAllChildren());
afterAll(() => {
  for (const api of [trace, metrics, propagation, context]) api.disable();
});
