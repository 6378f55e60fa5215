// Writes examples.json.gz: the typed examples of a release, and their errors with its own library.
//   npx jiti test/release/examples/write-examples.ts <release> <built checkout of the release>
import { join } from 'node:path';
import { compileExamples } from './compile-examples.js';
import { readExamples } from './read-examples.js';
import { saveExamples } from './recorded-examples.js';

const [release, checkout] = process.argv.slice(2);
if (release === undefined || checkout === undefined) throw new Error('Pass the name of a release and its checkout.');

const project = readExamples(checkout);
const ownErrors = compileExamples(project, join(checkout, 'libs/outbox'));
saveExamples(release, { ...project, ownErrors });

for (const { file, line, message } of ownErrors) process.stdout.write(`${file}:${line} ${message}\n`);
process.stdout.write(`Recorded ${Object.keys(project.examples).length} examples, with ${ownErrors.length} errors.\n`);
