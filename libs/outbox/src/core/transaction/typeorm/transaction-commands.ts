export type TransactionCommand =
  | { readonly kind: 'commit' | 'rollback' }
  | { readonly kind: 'savepoint' | 'release' | 'rollback-to'; readonly name: string };

const STARTS_WITH_COMMAND = /^\s*(commit|end|rollback|abort|savepoint|release)\b/i;
const SAVEPOINT_COMMAND =
  /^\s*(savepoint|release|rollback(?:\s+(?:work|transaction))?\s+to)\s+(?:savepoint\s+)?(?:"((?:[^"]|"")+)"|([^\s;]+))/i;

const COMMENT_AT_START = /^\s*(--|\/\*)/;
/** A quoted name, a string in any of its three forms, a line comment, or the start of a block comment. */
const QUOTE_OR_COMMENT = /"[^"]*"|\be'(?:[^'\\]|\\.|'')*'|'[^']*'|(?<![\w$])(\$(?:[a-z_]\w*)?\$).*?\1|--[^\n]*|\/\*/gis;

/** The SQL in the first argument of `query()`. TypeORM also passes `{ text, values }` on to node-postgres. */
export function textOf(statement: unknown): string {
  return typeof statement === 'string' ? statement : String(Object(statement).text);
}

/** The transaction commands in a text that starts with one, apart from comments. Any other text has none. */
export function commandsIn(sql: string): TransactionCommand[] {
  if (sql === 'COMMIT') return [{ kind: 'commit' }];
  if (!STARTS_WITH_COMMAND.test(withoutLeadingComments(sql))) return [];
  return withoutStringsAndComments(sql).split(';').flatMap(parseCommand);
}

function withoutLeadingComments(sql: string): string {
  let rest = sql;
  for (let match = COMMENT_AT_START.exec(rest); match !== null; match = COMMENT_AT_START.exec(rest)) {
    rest = match[1] === '--' ? rest.replace(/^\s*--[^\n]*/, '') : rest.slice(endOfBlockComment(rest, match[0].length));
  }
  return rest;
}

function withoutStringsAndComments(sql: string, replace = (_removed: string): string => ' '): string {
  const tokens = new RegExp(QUOTE_OR_COMMENT);
  let kept = '';
  let end = 0;
  for (let match = tokens.exec(sql); match !== null; match = tokens.exec(sql)) {
    if (match[0] === '/*') tokens.lastIndex = endOfBlockComment(sql, tokens.lastIndex);
    const token = sql.slice(match.index, tokens.lastIndex);
    kept += sql.slice(end, match.index) + (token.startsWith('"') ? token : replace(token));
    end = tokens.lastIndex;
  }
  return kept + sql.slice(end);
}

/** Block comments nest in PostgreSQL. @param start the position behind the opening delimiter. */
function endOfBlockComment(sql: string, start: number): number {
  let depth = 1;
  for (const match of sql.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += match[0] === '/*' ? 1 : -1;
    if (depth === 0) return start + match.index + 2;
  }
  return sql.length;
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

const WRITING_VERB = /insert\s+(?:\w+\s+){0,2}into|update|delete\s+from|(?:merge|replace)\s+into|truncate(?:\s+table)?/;
/** A write begins the text, follows another statement, or is in or behind a common table expression. */
const WRITE = new RegExp(`(?:^|[;()])\\s*(?:${WRITING_VERB.source})\\s+(?:only\\s+)?((?:"[^"]+"|[\\w$.\`[\\]])+)`, 'i');

/** The first table whose rows a statement visibly changes. Undefined for reads, locks, settings and function calls. */
export function tableWrittenBy(sql: string): string | undefined {
  return WRITE.exec(withoutStringsAndComments(sql))?.[1]?.replace(/["`]/g, '');
}

/** The statement in a form that can stand in parentheses. Undefined unless it is a query that visibly writes nothing. */
export function asSubquery(sql: string): string | undefined {
  const blanked = withoutStringsAndComments(sql, (text) => ' '.repeat(text.length));
  if (!/^[\s(]*(select|with|values|table)\b/i.test(blanked) || WRITE.test(blanked)) return undefined;
  // The line break ends a comment.
  return blanked.trimEnd().endsWith(';') ? sql.slice(0, blanked.lastIndexOf(';')) : `${sql}\n`;
}
