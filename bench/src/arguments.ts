import { parseArgs } from 'node:util';
import { PUBLISHED } from './report/chapters.js';

export interface BenchArguments {
  /** Names of the targets to run; empty for all. */
  readonly only: ReadonlySet<string>;
  readonly isQuick: boolean;
  readonly isJson: boolean;
  readonly isHelp: boolean;
  /** Measured rounds of each side. */
  readonly repeats: number;
  /** File for all samples and plots, which `npm run bench:report` reads. */
  readonly out: string | undefined;
}

/** An argument is unknown or makes no sense; the message says which. */
export class ArgumentError extends Error {}

/** Below that, a median says nothing about how much the machine drifts. */
const LEAST_REPEATS = 5;
const MOST_REPEATS = 100;

export function usage(known: readonly { readonly id: string; readonly title: string }[]): string {
  return `npm run bench [-- options]

  --only NAME,NAME  run only these benchmarks; can be repeated
  --published       run the benchmarks whose figures are in docs/
  --quick           use small sizes and one round, to check that the benchmarks run
  --repeats N       measured rounds per side, ${LEAST_REPEATS} to ${MOST_REPEATS} (default ${LEAST_REPEATS}); fewer only with --quick
  --out FILE        save the samples for npm run bench:report, keeping the file's other results
  --json            print the results as one JSON object on the last line
  --help            print this help

${known.map(({ id, title }) => `  ${id.padEnd(22)} ${title}`).join('\n')}

Set DATABASE_URL to use an existing server instead of the embedded one. It must allow 300 connections.
Temporary databases are created there.
Set BENCH_OTHER_NODE to the path of a second Node binary, and interfaces and unrelated-find measure that one too.
Set BENCH_OTHER_BUILD to another checkout whose library is built, and whole-job also prints its results for that library.
The exit status is 0 even if a target is missed, 1 if a benchmark fails, and 2 for an invalid argument.
`;
}

/** @throws ArgumentError */
export function readArguments(given: readonly string[], known: readonly string[]): BenchArguments {
  const values = parse(given);
  return {
    only: readOnly(values.published ? [...PUBLISHED, ...values.only] : values.only, known),
    isQuick: values.quick,
    isJson: values.json,
    isHelp: values.help,
    repeats: readRepeats(values.repeats, values.quick),
    out: readOut(values.out),
  };
}

interface Values {
  readonly only: readonly string[];
  readonly published: boolean;
  readonly quick: boolean;
  readonly json: boolean;
  readonly help: boolean;
  readonly repeats?: string;
  readonly out?: string;
}

function parse(given: readonly string[]): Values {
  try {
    return parseArgs({
      args: [...given],
      options: {
        only: { type: 'string', multiple: true, default: [] },
        published: { type: 'boolean', default: false },
        quick: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
        repeats: { type: 'string' },
        out: { type: 'string' },
      },
    }).values;
  } catch (error) {
    // parseArgs explains well what is wrong, and throws TypeErrors for nothing else.
    if (error instanceof TypeError) throw new ArgumentError(error.message, { cause: error });
    throw error;
  }
}

function readOnly(given: readonly string[], known: readonly string[]): ReadonlySet<string> {
  const ids = given.flatMap((list) => list.split(',')).map((id) => id.trim().toLowerCase());
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return new Set(ids);
  throw new ArgumentError(`--only names "${unknown}", which is not a benchmark. Choose from ${known.join(', ')}.`);
}

function readRepeats(given: string | undefined, isQuick: boolean): number {
  const least = isQuick ? 1 : LEAST_REPEATS;
  if (given === undefined) return least;
  if (/^\d{1,3}$/.test(given) && Number(given) >= least && Number(given) <= MOST_REPEATS) return Number(given);
  const hint = isQuick ? '' : ' (fewer only with --quick)';
  throw new ArgumentError(
    `--repeats is "${given}"; it must be a whole number from ${least} to ${MOST_REPEATS}${hint}.`,
  );
}

function readOut(given: string | undefined): string | undefined {
  if (given === '') throw new ArgumentError('--out is empty; it must name a file.');
  return given;
}
