// `npm run record:release`. See "Fixtures of a release" in docs/contributing/releasing.md.
import { ROOT } from '../../support/runner/needs.js';
import { UsageError } from './checkout.js';
import { recordRelease } from './record-release.js';

const USAGE = `Usage: npm run record:release -- <commit>

Builds a released commit in a temporary folder, writes its fixtures to test/release/<version>, and appends the version
to test/release/releases.json.`;

// Ctrl-C ends the current child process, whose failure then removes the checkout.
process.on('SIGINT', () => undefined);

const args = process.argv.slice(2);
const [commit] = args;
try {
  if (args.includes('--help')) print(USAGE);
  else if (args.length === 1 && commit && !commit.startsWith('-')) recordRelease(ROOT, commit, print);
  else throw new UsageError(`Name the commit of one release.\n\n${USAGE}`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
