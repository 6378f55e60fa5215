import type { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { LeftOut } from '../../operations/parked-messages/left-out.js';
import type { ListedMessage } from '../../operations/parked-messages/listed-messages.js';
import type { RedriveCounts } from '../../operations/parked-messages/redrive-counts.js';
import { MOST_NAMED } from '../blocked-by-parked.js';
import { type ConnectionOptions, commandLine } from '../command-line.js';
import { formatTime, pluralize, table, unlessEmpty } from '../terminal.js';

export function parkedText(messages: readonly ListedMessage[], connection: ConnectionOptions): string {
  const shown = table(messages, [
    ['id', ({ id }) => id],
    ['consumer', ({ consumer }) => consumer],
    ['type', ({ eventType }) => eventType],
    ...unlessEmpty(messages, ['aggregate', (one) => one.aggregateId && `${one.aggregateType} ${one.aggregateId}`]),
    ['message', ({ messageId }) => messageId],
    ['attempts', ({ attempts }) => attempts],
    ['parked', ({ parkedAt }) => formatTime(parkedAt)],
    ['blocks', ({ followers }) => (followers === undefined ? '-' : 'yes')],
    ...unlessEmpty(messages, ['waiting', ({ followers }) => followers]),
    ...unlessEmpty(messages, ['blocked by', ({ heldBy }) => heldBy]),
    ['from', ({ source }) => source],
    ['error', ({ error }) => error],
  ]);
  const holder = messages.find(({ followers }) => followers) ?? messages.find(({ followers }) => followers === 0);
  return holder === undefined ? shown : `${shown}\n\n${adviseOnHolder(holder, connection)}`;
}

function adviseOnHolder({ id, followers }: ListedMessage, connection: ConnectionOptions): string {
  return [
    'Later events wait behind a message that blocks its aggregate. Fix the cause and redrive it, and they follow in order:',
    `  ${commandLine(['inbox', 'redrive', id], { reason: 'fixed' }, connection)}`,
    'To continue without it, release or discard it. The later events then run without its effect.',
    ...(followers
      ? [`To list what waits:\n  ${commandLine(['inbox', 'parked'], { 'blocked-by': id }, connection)}`]
      : []),
  ].join('\n');
}

export function reasonsText(connection: ConnectionOptions): string {
  return `For the reasons, run \`${commandLine(['failures'], {}, connection)}\``;
}

/** No line if nothing waited. */
export function followerLines({ followers }: RedriveCounts, connection: ConnectionOptions): string[] {
  if (followers === undefined) return [];
  const { processed, failed, waiting } = followers;
  const counts = `Waiting messages: ${processed} processed, ${failed} failed, ${waiting} still waiting.`;
  return [failed === 0 ? counts : `${counts} ${reasonsText(connection)}.`];
}

/** Says which messages a redrive will not run. No sentence if it runs all. */
export function leftOutPreview({ behind, passed }: LeftOut): string[] {
  const named = (ids: readonly string[]): string =>
    `Left out: ${pluralize(ids.length, 'message')} (${ids.slice(0, MOST_NAMED).join(', ')}${ids.length > MOST_NAMED ? ', …' : ''})`;
  const exception = 'unless the handler has "ordered: false" or "onStale: \'apply\'"';
  return [
    ...(behind.length > 0 ? [`${named(behind)} behind a parked message that is not selected.`] : []),
    ...(passed.length > 0 ? [`${named(passed)} that later events may have passed, ${exception}.`] : []),
  ];
}

/** Says why a redrive has not run these messages, and what to do. */
export async function leftOutLines(
  ids: readonly string[],
  store: FailedMessageStore,
  connection: ConnectionOptions,
): Promise<string[]> {
  if (ids.length === 0) return [];
  const named = await store.list({ ids }, MOST_NAMED);
  const lines = named.map(({ id, heldBy }) =>
    heldBy === undefined
      ? `Message ${id} was left out, because later events of its aggregate may have been applied.`
      : `Message ${id} was left out, because it waits behind message ${heldBy}. Redrive that one:\n  ${commandLine(['inbox', 'redrive', heldBy], { reason: 'fixed' }, connection)}`,
  );
  if (ids.length > MOST_NAMED) lines.push(`Other messages that were left out: ${ids.length - MOST_NAMED}.`);
  if (named.some(({ heldBy }) => heldBy === undefined))
    lines.push(
      "Such a message stays parked. Compare it with its aggregate's current data first. To apply it over newer data, redrive it with --allow-out-of-order. Otherwise, discard it.",
    );
  return lines;
}
