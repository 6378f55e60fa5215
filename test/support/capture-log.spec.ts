import { Logger } from '@nestjs/common';
import { expect, it, onTestFinished, vi } from 'vitest';
import { captureLog, captureLogWithArguments } from './capture-log.js';

const logger = new Logger('Orders');

it('each capture has the messages of its levels since its start, even if logging is off and mocks are restored', () => {
  Logger.overrideLogger(false);
  const problems = captureLog('warn', 'error');
  logger.error('first', 'stack');
  const errors = captureLog('error');
  vi.restoreAllMocks();
  logger.log('other level');
  logger.warn('second');
  Logger.error('third');
  expect({ problems, errors }).toEqual({ problems: ['first', 'second', 'third'], errors: ['third'] });
});

it('captures end with the test, and the logger of the application misses nothing', () => {
  const warn = vi.fn();
  Logger.overrideLogger({ log: warn, warn, error: warn });
  onTestFinished(() => {
    logger.warn('after');
    expect(captures).toEqual([['during'], ['during']]);
    expect(warn.mock.calls.map(String)).toEqual(['during,Orders', 'after,Orders']);
  });
  const captures = [captureLog('warn'), captureLog('warn')];
  logger.warn('during');
});

it('a capture with arguments shows a value deep inside an error', () => {
  const log = captureLogWithArguments('error');
  logger.error('failed', new Error('refused', { cause: { request: { headers: { token: 'hunter2' } } } }));
  expect(log).toEqual([expect.stringMatching(/^failed\nError: refused.*hunter2/s)]);
});
