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
    'These errors have a stable `code`, and a `retryable` flag that is true if the same call may succeed later. Identify them by class or code, because messages can change. They extend `OutboxError`, except `OutOfRangeError` and the two of `/webhooks`, which are Nest `HttpException`s.',
    '',
    'Errors of your own code, of TypeORM and of broker clients pass through unless an entry below covers them. An inbox route throws an `HttpException`, whose body has the `code` and whose `cause` is the error below.',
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
