import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { contributorReport, PLOT_FOLDER, type Report, USER_BENCHMARK } from './markdown.js';
import { mergeResults, ResultsFileError, readResults } from './results-file.js';
import { userPage } from './user-page.js';

// Writes docs/performance.md, docs/contributing/benchmarks.md and their charts from result files.

const USAGE = `npm run bench:report -- FILE [FILE …]

Writes docs/performance.md, docs/contributing/benchmarks.md and their charts from the files of npm run bench -- --out FILE.
If several files contain a benchmark, the last one is used.
`;

process.exit(await main(process.argv.slice(2)));

async function main(files: readonly string[]): Promise<number> {
  if (files.length === 0 || files.some((file) => file.startsWith('-'))) {
    const isHelp = files.includes('--help');
    (isHelp ? process.stdout : process.stderr).write(USAGE);
    return isHelp ? 0 : 2;
  }
  try {
    const runs = [];
    for (const file of files) runs.push(await readResults(resolve(process.env.INIT_CWD ?? '', file)));
    const results = mergeResults(runs);
    const docs = fileURLToPath(new URL('../../../docs', import.meta.url));
    const wholeJob = results[USER_BENCHMARK];
    if (wholeJob === undefined) throw new ResultsFileError(`No file has a result of ${USER_BENCHMARK}.`);
    await writeFile(join(docs, 'performance.md'), userPage(wholeJob));
    await write(contributorReport(results), join(docs, 'contributing/benchmarks.md'));
    return 0;
  } catch (error) {
    if (!(error instanceof ResultsFileError)) throw error;
    process.stderr.write(`bench:report: ${error.message}\n`);
    return 2;
  }
}

async function write({ page, plots }: Report, path: string): Promise<void> {
  const folder = join(dirname(path), PLOT_FOLDER);
  await mkdir(folder, { recursive: true });
  for (const old of await readdir(folder)) if (!plots.has(old)) await rm(join(folder, old));
  for (const [file, picture] of plots) await writeFile(join(folder, file), picture);
  await writeFile(path, page);
}
