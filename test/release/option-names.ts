import ts from 'typescript';
import type { PublicApi } from '../docs/reference/public-api.js';

/**
 * One line for each public function, constructor, method and nested option, with the option names that it accepts.
 * These are often declared inline or in a type that is not exported.
 */
export function optionNames({ subpaths, checker }: PublicApi): string[] {
  const fieldsOf = (type: ts.Type): ts.Symbol[] =>
    (type.isUnion() ? type.types : [type])
      .filter((member) => !member.isClass())
      .flatMap((member) => member.getProperties())
      .filter(isField);
  const line = (owner: string, types: readonly ts.Type[]): string[] => {
    const names = new Set(types.flatMap(fieldsOf).map(({ name }) => name));
    return names.size === 0 ? [] : [`${owner}: ${[...names].join(' ')}`];
  };
  const parameterLine = (owner: string, symbol: ts.Symbol): string[] => {
    const type = checker.getTypeOfSymbol(symbol);
    const parameters = [...type.getCallSignatures(), ...type.getConstructSignatures()]
      .filter(({ declaration }) => declaration !== undefined && isPublic(declaration))
      .flatMap((signature) => signature.parameters);
    return line(`${owner}()`, parameters.map(checker.getTypeOfSymbol));
  };

  return subpaths.flatMap(({ name, exports }) =>
    exports.flatMap((symbol) => {
      const owner = `${name} ${symbol.name}`;
      const members = [...checker.getDeclaredTypeOfSymbol(symbol).getProperties(), ...(symbol.exports?.values() ?? [])];
      const methods = members.filter((member) => member.flags & ts.SymbolFlags.Method && isOfLibrary(member));
      const options = symbol.name.endsWith('Options') ? members.filter(isField) : [];
      return [
        ...parameterLine(owner, symbol),
        ...methods.flatMap((method) => parameterLine(`${owner}.${method.name}`, method)),
        ...options.flatMap((option) => line(`${owner}.${option.name}`, [checker.getTypeOfSymbol(option)])),
      ];
    }),
  );
}

function isOfLibrary({ name, declarations }: ts.Symbol): boolean {
  return /^[a-z]/i.test(name) && declarations?.[0]?.getSourceFile().isDeclarationFile === false;
}

function isField(symbol: ts.Symbol): boolean {
  // The type of resolved options is inferred from an object literal.
  const declaresField = (node: ts.Node): boolean =>
    ts.isPropertySignature(node) || ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node);
  return isOfLibrary(symbol) && symbol.declarations?.some(declaresField) === true;
}

function isPublic(declaration: ts.Declaration): boolean {
  return !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);
}
