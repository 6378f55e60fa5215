import { noteWriteOfOperation } from '../ambient-context.js';
import { hasSingleConnection } from '../scope/exclusive-turn.js';
import { settingsIn } from '../scope/local-settings.js';
import type { Savepoint } from '../scope/savepoint-stack.js';
import { ambientScope, type Scope } from '../scope/scope.js';
import { abortedError, replacedSettingError } from '../transaction-errors.js';
import { isPlainRead, needsIsolation } from '../typeorm/transaction-commands.js';
import { hasState, IN_FAILED_TRANSACTION } from './pg-client.js';

const SESSION_LOCK = /\bpg_(try_)?advisory_(un)?lock/i;

/** Sends a statement of the application in an open scope, and notes what it leaves on the shared connection. */
export async function sendStatement(
  scope: Scope,
  part: Savepoint,
  [sql, parameters]: readonly [string, ...unknown[]],
  send: () => Promise<unknown>,
): Promise<unknown> {
  const { transaction } = scope;
  const { settings } = transaction.savepoints;
  const names = settingsIn(sql, parameters);
  const replaced = settings.replacedFor(part, names);
  if (replaced !== undefined) {
    const error = replacedSettingError(replaced);
    scope.fail(error, part);
    throw error;
  }
  const isWrite = !/^\s*select\b/i.test(sql);
  try {
    if (isPlainRead(sql)) return await transaction.order.sendStatement(send);
    if (isWrite) noteWriteOfOperation();
    if (needsIsolation(sql)) part.noteNeedsIsolation();
    if (SESSION_LOCK.test(sql)) transaction.sessionLocks.add(part);
    const noteAndSend = (): Promise<unknown> => settings.note(names, scope.settingsOwner).then(send);
    return await transaction.sendWrite(part, names.length === 0 ? send : noteAndSend);
  } catch (error) {
    // SQLite undoes only the failed statement. PostgreSQL refuses the commit by itself.
    if (isWrite && hasSingleConnection(scope.dataSource)) noteWriteOfOperation(-1);
    // Outside a call, the error is the same without the library.
    const isInCall = ambientScope(scope.dataSource)?.transaction === transaction;
    if (!isInCall || !hasState(error, IN_FAILED_TRANSACTION)) throw error;
    if (SESSION_LOCK.test(sql)) transaction.sessionLocks.add('refused');
    throw abortedError(error);
  }
}
