import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { beforeAll, describe, expect, it } from 'vitest';
import { startChild } from '../../../support/child-process.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { installNest11, NEST_11 } from '../../../support/nest-11.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { type Case, DIFFERENCES, type Outcome } from './differences.js';
import {
  type Endings,
  keyOf,
  type Mode,
  type Observation,
  type Report,
  type Setup,
  STYLES_OF_SETUP,
  type StyleName,
} from './observation.js';
import { OPERATIONS, type OperationName } from './worker/operations.js';

const HERE = fileURLToPath(new URL('.', import.meta.url));
export const SETUPS = Object.keys(STYLES_OF_SETUP) as Setup[];
export const MAIN_SETUPS_OF_0_3: readonly Setup[] = ['TypeORM alone', '@avallone-io/rls'];
const NAMES = Object.keys(OPERATIONS) as OperationName[];

interface Stack {
  readonly name: string;
  readonly project: string;
  readonly install?: () => Promise<void>;
}

export const TYPEORM_1: Stack = { name: 'TypeORM 1', project: HERE };
export const TYPEORM_0_3: Stack = { name: 'TypeORM 0.3', project: NEST_11, install: installNest11 };

export function testSetups({ name, project, install, setups }: Stack & { readonly setups: readonly Setup[] }): void {
  let worker: string;

  beforeAll(async () => {
    await install?.();
    worker = await compileWorker(project);
  });

  describe.each(setups)('%s', (setup) => {
    let reports: Report[];

    beforeAll(async () => {
      const modes = ['without the library', 'with the library'] as const;
      reports = await Promise.all(modes.map((mode) => runWorker(worker, setup, mode)));
    });

    describe.each(STYLES_OF_SETUP[setup])('%s', (style) => {
      function observed(mode: Mode, operation: OperationName): Endings<Observation> {
        const found = reports[mode === 'without the library' ? 0 : 1]?.observations[keyOf(mode, style, operation)];
        if (found === undefined) throw new Error('The worker has not run this case.');
        return found;
      }

      it('the policy hides the rows of other tenants only from a tenant', () => {
        const { result } = observed('without the library', 'createQueryBuilder().select()').commit;
        expect(result).toHaveLength(setup === '@avallone-io/rls' ? 2 : 3);
      });

      it.each(NAMES)('the library does not change %s', (operation) => {
        const plain = observed('without the library', operation);
        expect(plain.commit.error !== undefined, plain.commit.error?.message).toBe(isMeantToFail(operation, name));
        expect(observed('with the library', operation)).toEqual(plain);
      });

      it.each(NAMES)('a call changes %s only as documented', (operation) => {
        if (writesSeparately(observed('without the library', operation).commit, { setup, style, operation })) {
          const refused = { error: expect.objectContaining({ name: 'ConfigurationError' }), stored: [] };
          const { commit, rollback } = observed('in a call', operation);
          expect(commit).toMatchObject(refused);
          expect(rollback.stored).toEqual([]);
          return;
        }
        const plain = outcomesOf(observed('without the library', operation));
        let expected = joined(plain, style);
        for (const { row, instead } of DIFFERENCES.filter((one) => one.appliesTo({ setup, style, operation }))) {
          const changed = {
            commit: { ...expected.commit, ...instead(plain.commit, 'commit') },
            rollback: { ...expected.rollback, ...instead(plain.rollback, 'rollback') },
          };
          expect(changed, `"${row}" is declared, but is no difference here`).not.toEqual(expected);
          expected = changed;
        }
        expect(outcomesOf(observed('in a call', operation))).toEqual(expected);
      });
    });

    it('nothing is logged outside a call', () => {
      const warnings = reports.flatMap((report) => report.warnings);
      expect(warnings.filter(({ key }) => !key.startsWith('in a call'))).toEqual([]);
    });
  });
}

/** Guards against an operation that is wrong, and fails alike with and without the library. */
function isMeantToFail(operation: OperationName, stack: string): boolean {
  if (operation === 'an isolation level in lower case') return stack === 'TypeORM 1';
  return /^(a subscriber that throws|an optimistic lock that fails|a unique violation|a syntax error)$/.test(operation);
}

/** Whether the operation changes the application's rows on a connection that does not join a call. */
function writesSeparately({ statements }: Observation, { setup, style, operation }: Case): boolean {
  const writes = statements.filter(
    ({ sql }) => /^(insert|update|delete|truncate)\b/i.test(sql) && !sql.includes('query-result-cache'),
  );
  if (setup === '@avallone-io/rls') return writes.length > 0 && operation !== 'ActiveRecord';
  if (style === 'a query runner' && writes.some(({ connection }) => connection === 'style')) return true;
  return operation === 'a runner of its own';
}

/** What a call is for: its work shares one connection, and a failure undoes all of it. A query runner keeps its own. */
function joined(plain: Endings<Outcome>, style: StyleName): Endings<Outcome> {
  const join = (outcome: Outcome): Outcome => ({
    ...outcome,
    connections: distinct(
      outcome.connections.map((one) => (one === 'style' && style === 'a query runner' ? one : 'call')),
    ),
    stored: outcome.error ? [] : outcome.stored,
  });
  return { commit: join(plain.commit), rollback: join(plain.rollback) };
}

function outcomesOf({ commit, rollback }: Endings<Observation>): Endings<Outcome> {
  const outcomeOf = ({ statements, ...rest }: Observation): Outcome => ({
    ...rest,
    connections: distinct(statements.map(({ connection }) => connection)),
  });
  return { commit: outcomeOf(commit), rollback: outcomeOf(rollback) };
}

function distinct<Value>(values: readonly Value[]): Value[] {
  return [...new Set(values)].sort();
}

/** Compiles the worker into a folder of `project`, whose packages it then imports. */
async function compileWorker(project: string): Promise<string> {
  const dir = join(project, '.tmp/differential');
  await build({
    input: join(HERE, 'worker/main.ts'),
    platform: 'node',
    external: /^(?!@oxc-project)[@a-z]/,
    tsconfig: false,
    transform: { decorator: { legacy: true } },
    output: { dir },
  });
  return join(dir, 'main.js');
}

/** Each run has a process of its own, because the packages patch TypeORM's classes for good. */
async function runWorker(worker: string, setup: Setup, mode: Mode): Promise<Report> {
  const database = await createMigratedDatabase();
  let line = '';
  try {
    // Row-level security does not apply to a superuser.
    const grant = (role: string) => `grant create on schema public to ${role}`;
    await withRestrictedRole(database, grant, async (url) => {
      const child = startChild(worker, { args: [database.url, url, setup, mode] });
      line = await child.waitForLine(/^\{"observations"/, 170_000).finally(() => child.kill('SIGKILL'));
    });
  } finally {
    await database.drop();
  }
  return JSON.parse(line);
}
