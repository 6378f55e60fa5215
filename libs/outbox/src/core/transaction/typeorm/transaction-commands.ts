export type TransactionCommand =
  | { readonly kind: 'commit' | 'rollback' }
  | { readonly kind: 'savepoint' | 'release' | 'rollback-to'; readonly name: string };

const STARTS_WITH_COMMAND = /^\s*(commit|end|rollback|abort|savepoint|release)\b/i;
const SAVEPOINT_COMMAND =
  /^\s*(savepoint|release|rollback(?:\s+(?:work|transaction))?\s+to)\s+(?:savepoint\s+)?(?:"((?:[^"]|"")+)"|([^\s;]+))/i;

/** The transaction commands in a text that starts with one. Any other text has none. */
export function commandsIn(sql: string): TransactionCommand[] {
  if (sql === 'COMMIT') return [{ kind: 'commit' }];
  return STARTS_WITH_COMMAND.test(sql) ? sql.split(';').flatMap(parseCommand) : [];
}

function parseCommand(statement: string): TransactionCommand[] {
  const [, verb, quoted, bare = ''] = SAVEPOINT_COMMAND.exec(statement) ?? [];
  if (verb !== undefined) {
    const kind = verb.toLowerCase();
    return [
      { kind: kind === 'savepoint' || kind === 'release' ? kind : 'rollback-to', name: quoted ?? bare.toLowerCase() },
    ];
  }
  if (/^\s*(commit|end)\b/i.test(statement)) return [{ kind: 'commit' }];
  return /^\s*(rollback|abort)\b/i.test(statement) ? [{ kind: 'rollback' }] : [];
}

const LOCKS_OR_WRITES = /\bfor\s+(update|share|no\s+key|key)\b|\binto\b|;\s*\S/i;
const BEFORE_PARENTHESIS = /([\w."$]+)\s*\(/g;
/** Keywords and functions in TypeORM's SELECTs that have no side effects. */
const WITHOUT_EFFECT = /^(select|distinct|from|join|on|where|and|or|not|in|any|exists|count|sum|min|max|avg)$/i;

/** False for plain reads and inserts, whose results do not depend on keeping other transactions out. */
export function needsIsolation(sql: string): boolean {
  const isPlainInsert = /^\s*insert\b/i.test(sql) && !/\b(update|share)\b|;\s*\S/i.test(sql);
  return !isPlainInsert && !isPlainRead(sql);
}

/** True for a SELECT that takes no row lock and calls no function that might write, so a rollback loses nothing. */
export function isPlainRead(sql: string): boolean {
  if (!/^\s*select\b/i.test(sql) || LOCKS_OR_WRITES.test(sql)) return false;
  return [...sql.matchAll(BEFORE_PARENTHESIS)].every(([, word = '']) => WITHOUT_EFFECT.test(word));
}

const STRINGS_AND_COMMENTS = /'[^']*'|--.*|\/\*[\s\S]*?\*\//g;
/** A write begins the text, follows another statement, or is in or behind a common table expression. */
const WRITE = /(?:^|[;()])\s*(?:insert\s+into|update|delete\s+from|merge\s+into)\s+(?:only\s+)?((?:"[^"]+"|[\w$.])+)/i;

/** The first table whose rows a statement visibly changes. Undefined for reads, locks, settings and function calls. */
export function tableWrittenBy(sql: string): string | undefined {
  return WRITE.exec(sql.replace(STRINGS_AND_COMMENTS, ' '))?.[1]?.replaceAll('"', '');
}
