import { durationMs, withRecordedChange } from '../../cli/arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../../cli/command.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../../cli/confirm.js';
import { formatTime, keyValueList, table, UsageError } from '../../cli/terminal.js';
import type { Relay } from '../../core/config/module-options.js';
import { bytesInWords } from '../../operations/doctor/in-words.js';
import type { RelaySwitchReport } from '../relay.service.js';
import { lsnText, type RelayState, relayHealthOf } from '../relay-state.js';

interface SwitchOptions extends RecordedChangeOptions {
  readonly catchUp: number;
  readonly readerWithin: number;
}

export function addRelay(cli: CommandContext): void {
  const group = cli.program.command('relay').description('inspect or switch the relay mode');
  addCommand(cli, group, 'status', 'show the WAL reader, its lag and its replication slot', status);
  withRecordedChange(
    addCommand(cli, group, 'switch <relay>', 'switch to "poll" or "wal" while applications run', switchRelay),
  )
    .option('--catch-up <duration>', 'maximum time to block emits', durationMs, 5000)
    .option('--reader-within <duration>', 'maximum wait for a WAL reader', durationMs, 20_000);
}

async function status({ session }: Invocation<object>): Promise<CommandResult> {
  const { relay } = await session.outbox();
  const state = await relay.status();
  const hasProblem = state.slot !== undefined && relayHealthOf(state).status === 'down';
  const position = state.position === undefined ? undefined : lsnText(state.position);
  return { data: { isWrong: hasProblem, ...state, position }, text: inWords(state), hasProblem };
}

function inWords(state: RelayState): string {
  return keyValueList([
    ['relay', state.relay],
    ['switched', formatTime(state.switchedAt)],
    ['slot', state.slot && `${state.slot}, ${state.lost === undefined ? state.slotState : `lost: ${state.lost}`}`],
    ['reader', state.slot && (state.reader ?? 'none')],
    ['unread WAL', state.unreadBytes === undefined ? undefined : bytesInWords(state.unreadBytes)],
    ['retained WAL', state.retainedBytes === undefined ? undefined : bytesInWords(state.retainedBytes)],
    ['error', state.error],
    ['foreign slot', state.foreignSlot && `${state.foreignSlot.name}, of the database ${state.foreignSlot.database}`],
  ]);
}

async function switchRelay({ session, options, args, terminal }: Invocation<SwitchOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const relay = relayNamed(args[0]);
  const { relay: service } = await session.outbox();
  const summary = PLANS[relay];
  return runConfirmed({ summary, data: { relay } }, options, terminal, async () => {
    const report = await service.switchTo(relay, change, {
      catchUpMs: options.catchUp,
      readerWithinMs: options.readerWithin,
    });
    return { data: report, text: reportInWords(report) };
  });
}

const PLANS: Readonly<Record<Relay, string>> = {
  poll: 'Switch to polling. Emits are blocked until the reader reaches the end of the WAL. If it does not, events that may be unread are queued from the event log, which can cause duplicates. From wal-only, the switch fails instead.',
  wal: 'Switch to the WAL relay. The server will retain WAL until it is read.',
};

function relayNamed(name: string | undefined): Relay {
  if (name === 'poll' || name === 'wal') return name;
  throw new UsageError(`The relay cannot be switched to "${name}". Use "poll" or "wal".`);
}

function reportInWords(report: RelaySwitchReport): string {
  const { from, to, isChanged, reader, pausedMs, queued, lost, since, tallies } = report;
  if (!isChanged) return `The relay mode is already ${to}.`;
  const lines = [
    `Switched from ${from} to ${to}.${reader === undefined ? '' : ` ${reader} reads the WAL.`}`,
    `Emits were blocked for ${pausedMs} ms. Queued from the log as possibly unread: ${queued}.`,
  ];
  if (lost !== undefined)
    lines.push('Events stored only in the WAL may be lost; see `outbox operations` for the range.');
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
  return [...lines, '', `Events since ${formatTime(since)}:`, shown].join('\n');
}
