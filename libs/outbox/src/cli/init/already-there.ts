import { descendants } from './descendants.js';
import type { SourceText } from './source-text.js';

/** The files that call one of these functions, such as `OutboxModule.forRoot`. */
export function callersOf(sources: readonly SourceText[], ...names: readonly string[]): SourceText[] {
  return sources.filter(({ compiler, tree }) =>
    descendants(tree).some((node) => compiler.isCallExpression(node) && names.includes(node.expression.getText())),
  );
}

/** Whether the code of a file, as opposed to a comment, has one of these identifiers or strings. */
export function mentions(sources: readonly SourceText[], ...words: readonly string[]): boolean {
  return sources.some(({ compiler, tree }) =>
    descendants(tree).some(
      (node) => (compiler.isIdentifier(node) || compiler.isStringLiteralLike(node)) && words.includes(node.text),
    ),
  );
}

/** Whether a class has an HTTP route and a decorator of the inbox, on the same method or on itself. */
export function hasInboxRoutes(sources: readonly SourceText[]): boolean {
  return sources.some(({ compiler, tree }) =>
    descendants(tree)
      .filter(compiler.isMethodDeclaration)
      .some((method) => {
        const owners = compiler.isClassDeclaration(method.parent) ? [method, method.parent] : [method];
        const decorators = owners.flatMap((owner) => compiler.getDecorators(owner) ?? []).map((one) => one.getText());
        const has = (pattern: RegExp): boolean => decorators.some((text) => pattern.test(text));
        return has(/^@(Post|Put|Patch|All)\(/) && has(/^@Inbox\(|\bInboxGuard\b/);
      }),
  );
}
