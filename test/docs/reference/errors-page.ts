import ts from 'typescript';
import { generated } from './markdown.js';
import type { PublicApi } from './public-api.js';

export interface DocumentedError {
  readonly name: string;
  readonly code: string;
  readonly retryable: 'yes' | 'no' | 'sometimes';
  /** Paragraphs before the one that says what to do. */
  readonly whatHappened: string;
  /** Empty where the comment does not say it. */
  readonly whatToDo: string;
}

const WHAT_TO_DO = 'What to do:';
const RETRYABLE = { yes: ' (retryable)', sometimes: ' (see `error.retryable`)', no: '' };

export function documentedErrors(api: PublicApi): DocumentedError[] {
  return api
    .errorClasses()
    .map((declaration) => readError(api, declaration))
    .sort((one, other) => one.code.localeCompare(other.code, 'en'));
}

/** Every error class: how it is told apart, what happened, and what to do about it. */
export function errorsPage(errors: readonly DocumentedError[]): string {
  const introduction = [
    'The errors below are exported and have a stable `code` and a `retryable` flag, which is false unless stated. They extend `OutboxError`, except `OutOfRangeError` and the two of `/webhooks`, which are Nest `HttpException`s. Identify them by class or code, because messages can change. Retryable means that the same call may succeed later without a change of code, configuration or data. `cause` holds the underlying error, if any. `TargetRefusedError` and `MemoryWaitTimedOutError` are exported by the entry points of their transports.',
    '',
    'You can also receive errors of other classes:',
    '',
    '- Errors from your own methods and handlers propagate to their caller.',
    '- TypeORM and driver errors pass through unless an entry below covers them, for example from a failed `COMMIT` or a query of an operations service.',
    '- Errors of broker clients and of Node.js reach hooks, and callers of `connect()` and `listen()`, unwrapped.',
    '- HTTP routes throw a Nest `HttpException`. For the inbox, its body has the `code` and its `cause` is the error below. Dependency injection errors also come from Nest.',
    '- On a publish timeout, the signal passed to a transport aborts with a `DOMException` named `TimeoutError`.',
    '- Assertions of the testing kit throw the `AssertionError` of `node:assert`.',
  ].join('\n');
  const sections = errors.map(
    ({ code, name, retryable, whatHappened, whatToDo }) =>
      `## ${code}\n\n\`${name}\`${RETRYABLE[retryable]}: ${whatHappened}\n\n**${WHAT_TO_DO}** ${whatToDo}`,
  );
  return `${[generated('Errors', introduction), ...sections].join('\n\n')}\n`;
}

function readError(api: PublicApi, declaration: ts.ClassDeclaration): DocumentedError {
  const symbol = declaration.name && api.checker.getSymbolAtLocation(declaration.name);
  if (symbol === undefined) throw new Error(`an error class in ${declaration.getSourceFile().fileName} has no name`);
  const [whatHappened = '', whatToDo = ''] = api.commentOf(symbol).split(WHAT_TO_DO);
  return {
    name: symbol.name,
    ...readDetails(declaration),
    whatHappened: folded(whatHappened),
    whatToDo: folded(whatToDo),
  };
}

/** What the class hands to `super()`: a code always, and `retryable` as `true`, or as its constructor is told. */
function readDetails(declaration: ts.ClassDeclaration): Pick<DocumentedError, 'code' | 'retryable'> {
  const text = declaration.getText();
  const code = /\bcode(?::| =) '([A-Z_]+)'/.exec(text)?.[1];
  if (code === undefined) throw new Error(`${declaration.name?.text} has no code of its own`);
  if (/\bretryable(?::| =) true\b/.test(text)) return { code, retryable: 'yes' };
  return { code, retryable: /\bretryable: boolean\b/.test(text) ? 'sometimes' : 'no' };
}

function folded(paragraphs: string): string {
  return paragraphs
    .trim()
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.replaceAll(/\s+/g, ' '))
    .join('\n\n');
}
