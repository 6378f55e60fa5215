import { suggestedCommand } from '../../support/log-text.js';

/** Why the first event of an aggregate holds back the later ones for longer than a retry. */
export type Holder = 'dead letter' | 'deferred event';

/** Says that later events wait, and names the ways out. The log, the health check and the CLI share it. */
export function heldBackAdvice(holder: Holder, destination: string, quotedSchema?: string): string {
  const list = suggestedCommand(['keys', 'blocked', '--destination', destination], quotedSchema);
  const ways = holder === 'dead letter' ? 'redrive or discard it' : 'retry or discard it';
  return `a ${holder} holds back the later events of its aggregate: find it with \`${list}\`, and ${ways}, or release the aggregate. If events need not wait for each other, set "ordered: false" on the listener or destination`;
}
