import { InboxRefusedError } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { logFailure } from '../../../libs/outbox/src/core/inbox/failure.js';
import { describeError } from '../../../libs/outbox/src/core/support/log-text.js';
import { captureLog } from '../../support/capture-log.js';

function logged(error: Error) {
  const warnings = captureLog('warn');
  logFailure({ error, handler: { consumer: 'billing', where: 'Billing.paid' }, event: undefined });
  return warnings.at(-1);
}

it('the log and the stored error name the invalid fields', () => {
  const error = new InboxRefusedError('the payload is not valid.', 422, { problems: ['count must be an integer'] });
  expect(logged(error)).toContain('count must be an integer');
  expect(describeError(error)).toContain('count must be an integer');
});

it('the log names the class of an exception in a source, without its message', () => {
  const line = logged(
    new InboxRefusedError('the signature was not accepted.', 401, { cause: new TypeError('key hush') }),
  );
  expect(line).toContain('TypeError');
  expect(line).not.toContain('hush');
});

it('the log has no path of a URL that a refusal quotes', () => {
  const url = 'https://example.com/hush?key=hush';
  const line = logged(new InboxRefusedError(`${url} is gone`, 422, { problems: [`${url} is unknown`] }));
  expect(line).toContain('https://example.com[path] is gone');
  expect(line).not.toContain('hush');
});
