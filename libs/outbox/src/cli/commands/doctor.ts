import { Option } from 'commander';
import { applicationPoolSize } from '../../core/database/application-clients.js';
import { resolveInboxOptions } from '../../core/inbox/inbox-options.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { printable } from '../../core/support/log-text.js';
import { diagnose, examineInboxTables } from '../../operations/doctor/examine.js';
import { type DebeziumSettings, type Examined, examinedAt, examinedInbox } from '../../operations/doctor/examined.js';
import { type Finding, ok, problem } from '../../operations/doctor/finding.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { forSameTables } from '../command-line.js';
import { findComponents, type Session } from '../session.js';
import { pluralize, UsageError } from '../terminal.js';
import { type FoundWebhookTables, findWebhookTables } from '../webhook-tables.js';

const MARKS = { ok: 'ok     ', warning: 'warning', problem: 'PROBLEM' } as const;

export function addDoctor(cli: CommandContext): void {
  const isImplied = { debezium: true };
  addCommand(cli, cli.program, 'doctor', 'check the configuration against the live database', runDoctor)
    .option('--debezium', 'also check that Debezium can read the event log')
    .addOption(
      new Option('--debezium-slot <name>', 'slot.name of the connector').default('debezium').implies(isImplied),
    )
    .addOption(
      new Option('--debezium-publication <name>', 'publication.name of the connector')
        .default('dbz_publication')
        .implies(isImplied),
    )
    .addOption(
      new Option('--debezium-role <name>', 'database.user of the connector (default: the current role)').implies(
        isImplied,
      ),
    );
}

interface DoctorOptions {
  readonly debezium?: boolean;
  readonly debeziumSlot: string;
  readonly debeziumPublication: string;
  readonly debeziumRole?: string;
}

async function runDoctor({ session, options, terminal }: Invocation<DoctorOptions>): Promise<CommandResult> {
  const debezium = options.debezium
    ? { slot: options.debeziumSlot, publication: options.debeziumPublication, role: options.debeziumRole }
    : undefined;
  const found = [
    ...(await findingsOf(session, debezium)),
    ...webhookFindings(await findWebhookTables(session, terminal)),
  ];
  const findings = found.map((finding) =>
    finding.advice === undefined ? finding : { ...finding, advice: forSameTables(finding.advice, options) },
  );
  const hasProblem = findings.some(({ status }) => status === 'problem');
  return { data: { isWrong: hasProblem, findings }, text: formatFindings(findings), hasProblem };
}

/** An invalid configuration becomes a finding, and the checks continue with the database alone. */
async function findingsOf(session: Session, debezium?: DebeziumSettings): Promise<readonly Finding[]> {
  const configurationProblems: Finding[] = [];
  const resolveOrReport = <T>(read: () => T): T | undefined => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error;
      configurationProblems.push({
        check: 'configuration',
        status: 'problem',
        found: error.message,
        advice: 'The application cannot start with this configuration.',
      });
      return undefined;
    }
  };
  const options = resolveOrReport(() => session.outboxOptions);
  const inboxOptions = resolveOrReport(() => session.inboxOptions);
  const { hasOutbox: expectsOutbox, hasInbox } = await findComponents(
    session,
    session.config?.inbox ? undefined : await session.expectedInbox(),
  );
  const other = await session.otherTables('outbox');
  const hasOutbox = expectsOutbox || other !== undefined;
  if (debezium !== undefined && !hasOutbox) {
    throw new UsageError('the application has an inbox and no outbox, so Debezium has nothing to read.');
  }
  const dataSource = await session.postgres();
  const hasUnconfiguredInbox = hasInbox && session.config?.inbox === undefined;
  if (hasUnconfiguredInbox && !hasOutbox) {
    // The dedupe window is an option, which only a configuration has.
    return (await diagnose(await unconfiguredInbox(session))).filter(({ check }) => check !== 'dedupe window');
  }
  const examined = examinedAt(
    dataSource,
    hasOutbox
      ? {
          names: session.outboxNames,
          ...(options && { options }),
        }
      : undefined,
    inboxOptions && examinedInbox(await session.inboxDatabase(), inboxOptions),
    debezium,
  );
  const checked = await diagnose(withApplicationPool(examined, session));
  return [
    ...configurationProblems,
    ...checked.map((finding) =>
      other && finding.check === 'outbox tables' ? { ...finding, found: other.found, advice: other.advice } : finding,
    ),
    ...(hasUnconfiguredInbox && !(await session.skipsInbox())
      ? await examineInboxTables(await unconfiguredInbox(session))
      : []),
  ];
}

function webhookFindings(tables: FoundWebhookTables | undefined): Finding[] {
  if (tables === undefined) return [];
  const subject = `the webhook tables in schema ${tables.schema}`;
  const result = tables.isOutdated
    ? problem(`${subject} have a pending migration`, 'Run `outbox migrate`, or the migrations of the DataSource.')
    : ok(`${subject} have the columns that this library needs`);
  return [{ check: 'webhook tables', ...result }];
}

async function unconfiguredInbox(session: Session): Promise<Examined> {
  const schema = session.chosenSchema.schema ?? session.config?.outbox?.schema;
  const inbox = examinedInbox(
    await session.expectedInbox(),
    resolveInboxOptions(schema === undefined ? {} : { schema }),
  );
  return withApplicationPool(examinedAt(await session.postgres(), undefined, inbox), session);
}

/** Replaces the pool size of the CLI's connection with the application's, which only a configuration has. */
function withApplicationPool(examined: Examined, session: Session): Examined {
  return { ...examined, applicationPoolSize: session.config && applicationPoolSize(session.connectionOptions) };
}

function formatFindings(findings: readonly Finding[]): string {
  const width = Math.max(...findings.map(({ check }) => check.length));
  const lines = findings.flatMap(({ check, status, found, advice }) => [
    `${MARKS[status]}  ${check.padEnd(width)}  ${printable(found)}`,
    ...(advice === undefined ? [] : [`${' '.repeat(width + 11)}→ ${advice}`]),
  ]);
  const count = (wanted: Finding['status']): number => findings.filter(({ status }) => status === wanted).length;
  return `${lines.join('\n')}\n\n${pluralize(count('problem'), 'problem')}, ${pluralize(count('warning'), 'warning')}, ${count('ok')} ok`;
}
