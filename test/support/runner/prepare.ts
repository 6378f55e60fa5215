import { execFileSync } from 'node:child_process';
import { buildIfChanged } from './cached-build.js';
import { needsOf, ROOT } from './needs.js';

/** Builds and installs what these test files need. Throws if a build fails. */
export function prepareFor(testFiles: readonly string[]): void {
  const { build, servers } = needsOf(testFiles);
  if (build) {
    buildIfChanged(ROOT, () => {
      process.stderr.write('Building the library and the programs that the tests start...\n');
      run('npm', 'run', '--silent', 'build');
    });
  } else {
    run(process.execPath, 'node_modules/typescript-7/bin/tsc', '-b', 'support/embedded-postgres');
  }
  if (servers.length > 0) run(process.execPath, 'support/local-servers/dist/install.js', ...servers);
}

function run(program: string, ...args: readonly string[]): void {
  execFileSync(program, args, { cwd: ROOT, stdio: ['ignore', 'inherit', 'inherit'] });
}
