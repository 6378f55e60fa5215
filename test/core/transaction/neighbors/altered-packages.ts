import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import type { Neighbor } from './shop.js';

// These copies stand in for future versions. No released package has the changes.

const INSTALLED = fileURLToPath(new URL('../../../../node_modules', import.meta.url));
const ENTRIES = { typeorm: 'index.js', pg: 'lib/index.js' };

/** Replaces a text in every file whose path ends with `file`. */
type Edit = readonly [file: string, from: string, to: string];

function altered(name: keyof typeof ENTRIES, ...edits: Edit[]): Neighbor {
  async function load() {
    const folder = mkdtempSync(join(tmpdir(), 'outbox-altered-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    symlinkSync(INSTALLED, join(folder, 'node_modules'), 'junction');
    const [source, copy] = [join(INSTALLED, name), join(folder, 'copy/node_modules', name)];
    const filter = (path: string) => !/^browser$|\.(map|ts)$/.test(relative(source, path));
    cpSync(source, copy, { recursive: true, filter });
    const files = readdirSync(copy, { recursive: true, encoding: 'utf8' }).map((file) => join(copy, file));
    for (const [file, from, to] of edits) {
      const paths = files.filter((path) => path.endsWith(join(file)) && readFileSync(path, 'utf8').includes(from));
      expect(paths, `files with ${from}`).not.toEqual([]);
      for (const path of paths) writeFileSync(path, readFileSync(path, 'utf8').replaceAll(from, to));
    }
    const loaded = await import(pathToFileURL(join(copy, ENTRIES[name])).href);
    return { [name]: loaded.default ?? loaded };
  }
  return { load };
}

const RUNNER = '/PostgresQueryRunner.js';
const MANAGER = '/EntityManager.js';
const SEND = 'databaseConnection.query(query, parameters)';
const CLASS = 'class EntityManager {';

/** The library cannot observe this client, as with pg-native. */
export const WITHOUT_CONNECTION = altered(
  'pg',
  ['/client.js', 'this.connection', 'this.link'],
  ['/client.js', 'this.linkParameters', 'this.connectionParameters'],
);

export const ALTERED_ROWS: [string, Neighbor][] = [
  ['a second copy of TypeORM', altered('typeorm')],
  [
    'a TypeORM that passes { text, values }',
    altered('typeorm', [RUNNER, SEND, 'databaseConnection.query({ text: query, values: parameters })']),
  ],
  [
    'a TypeORM that passes a callback',
    altered('typeorm', [
      RUNNER,
      SEND,
      'new Promise((ok, no) => databaseConnection.query(query, parameters, (error, raw) => error ? no(error) : ok(raw)))',
    ]),
  ],
  [
    'a TypeORM that spells its commands differently',
    altered(
      'typeorm',
      [RUNNER, '"START TRANSACTION"', '"BEGIN"'],
      [RUNNER, '"COMMIT"', '"END"'],
      [RUNNER, 'SAVEPOINT typeorm_', 'SAVEPOINT level_'],
    ),
  ],
  [
    'a TypeORM that sends its commands directly to the client',
    altered(
      'typeorm',
      ...['"COMMIT', '"ROLLBACK', '`SAVEPOINT', '`RELEASE', '`ROLLBACK'].map(
        (start): Edit => [RUNNER, `this.query(${start}`, `this.databaseConnection.query(${start}`],
      ),
    ),
  ],
  [
    'a pg whose prepare() does not call _getRows()',
    altered('pg', ['/query.js', 'this._getRows(', 'Query.prototype._getRows.call(this, ']),
  ],
  [
    'a pg whose submit() does not call prepare()',
    altered('pg', ['/query.js', 'this.prepare(', 'Query.prototype.prepare.call(this, ']),
  ],
  ['a pg without handleCommandComplete()', altered('pg', ['.js', 'handleCommandComplete', 'onCommandComplete'])],
  ['a pg without getTransactionStatus()', altered('pg', ['.js', 'getTransactionStatus', 'readStatus'])],
  ['a pg without flush()', altered('pg', ['/connection.js', '  flush() {', '  sendFlush() {'])],
  ['a pg whose client has no connection', WITHOUT_CONNECTION],
  ...['commandComplete', 'readyForQuery', 'errorMessage'].map((event): [string, Neighbor] => [
    `a pg without the event ${event}`,
    altered(
      'pg',
      ['/client.js', `con.on('${event}'`, "con.on('renamed'"],
      ['/connection.js', 'this.emit(eventName,', `this.emit(eventName === '${event}' ? 'renamed' : eventName,`],
    ),
  ]),
];

/** Copies of TypeORM whose repositories would not join a transaction. */
export const UNPATCHABLE_MANAGERS: [string, Neighbor][] = [
  ['is a class field', altered('typeorm', [MANAGER, CLASS, `${CLASS} queryRunner;`])],
  [
    'is private, with a getter',
    altered(
      'typeorm',
      [MANAGER, 'this.queryRunner', 'this.#queryRunner'],
      [MANAGER, CLASS, `${CLASS} #queryRunner; get queryRunner() { return this.#queryRunner; }`],
    ),
  ],
  [
    'is assigned even if it is undefined',
    altered('typeorm', [MANAGER, 'this.dataSource = dataSource;', '$& this.queryRunner = queryRunner;']),
  ],
  ['has another name', altered('typeorm', [MANAGER, 'this.queryRunner', 'this.runner'])],
];

export const withoutRunnerMember = (member: string) => altered('typeorm', ['QueryRunner.js', member, 'renamed']);
