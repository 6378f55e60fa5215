import type { Relay } from '../../config/index.js';
import { bytesInWords, type RelaySwitchReport, relayHealthOf } from '../../ops/index.js';
import { lsnText, type RelayState } from '../../store/relay/index.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { durationMs } from '../arguments.js';
import { UsageError } from '../cli-error.js';
import { addCommand, type Call, type Shelf, withRecordedChange } from '../command.js';
import { facts, table } from '../print/table.js';
import { when } from '../print/when.js';

interface SwitchOptions extends RecordedChangeOptions {
  readonly catchUp: number;
  readonly readerWithin: number;
}

export function addRelay(shelf: Shelf): void {
  const group = shelf.program.command('relay').description('how events get from the log into the queue');
  addCommand(shelf, group, 'status', 'who reads the WAL, how far, and what its slot holds', status);
  withRecordedChange(
    addCommand(shelf, group, 'switch <relay>', 'to "poll", "wal" or "wal-only", while applications run', switchRelay),
  )
    .option('--catch-up <duration>', 'longest time for which nobody can emit', durationMs, 5000)
    .option('--reader-within <duration>', 'to "wal": longest wait for an application that reads', durationMs, 20_000);
}

async function status({ session }: Call<object>): Promise<Answer> {
  const { relay } = await session.outbox();
  const state = await relay.status();
  const isWrong = state.slot !== undefined && relayHealthOf(state).status === 'down';
  const position = state.position === undefined ? undefined : lsnText(state.position);
  return { data: { isWrong, ...state, position }, text: inWords(state), isWrong };
}

function inWords(state: RelayState): string {
  return facts([
    ['relay', state.relay],
    ['switched', when(state.switchedAt)],
    ['slot', state.slot && `${state.slot}, ${state.lost === undefined ? state.slotState : `lost: ${state.lost}`}`],
    ['reader', state.slot && (state.reader ?? 'nobody')],
    ['unread WAL', state.unreadBytes === undefined ? undefined : bytesInWords(state.unreadBytes)],
    ['WAL held back', state.retainedBytes === undefined ? undefined : bytesInWords(state.retainedBytes)],
    ['error', state.error],
  ]);
}

async function switchRelay({ session, options, args, terminal }: Call<SwitchOptions>): Promise<Answer> {
  const change = changeBy(options);
  const relay = relayNamed(args[0]);
  const { relay: service } = await session.outbox();
  const says = PLANS[relay];
  return approved({ says, data: { relay } }, options, terminal, async () => {
    const report = await service.switchTo(relay, change, {
      catchUpMs: options.catchUp,
      readerWithinMs: options.readerWithin,
    });
    return { data: report, text: reportInWords(report) };
  });
}

const PLANS: Readonly<Record<Relay, string>> = {
  poll: 'Let events be polled. Nobody can emit until the reader has come to the end of the WAL.',
  wal: 'Let events be read from the WAL. The server keeps its WAL from now on, until they are read.',
  'wal-only':
    'Let events have no rows until they are read from the WAL. What the server loses of it before is lost for good. Nobody can emit until the reader has come to the end of the WAL.',
};

function relayNamed(name: string | undefined): Relay {
  if (name === 'poll' || name === 'wal' || name === 'wal-only') return name;
  throw new UsageError(`"${name}" is no relay. There are "poll", "wal" and "wal-only".`);
}

function reportInWords(report: RelaySwitchReport): string {
  const { from, to, isChanged, reader, pausedMs, queued, lost, since, tallies } = report;
  if (!isChanged) return `It was so already: ${to}.`;
  const lines = [
    `Switched from ${from} to ${to}.${reader === undefined ? '' : ` ${reader} reads the WAL.`}`,
    `Nobody could emit for ${pausedMs} ms. Queued from the log because nobody could tell whether they had been read: ${queued}.`,
  ];
  if (lost !== undefined)
    lines.push('Events may be lost that stood in the WAL alone; `outbox operations` says where and when.');
  if (tallies.length === 0) return lines.join('\n');
  const shown = table(tallies, [
    ['destination', ({ destination }) => destination],
    ['committed', ({ committed }) => committed],
    ['delivered', ({ delivered }) => delivered],
    ['pending', ({ pending }) => pending],
    ['dead', ({ dead }) => dead],
    ['discarded', ({ discarded }) => discarded],
    ['unread', ({ unread }) => unread],
  ]);
  return [...lines, '', `Events since ${when(since)}:`, shown].join('\n');
}
