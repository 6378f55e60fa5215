import ts from 'typescript';
import { outboxHere } from '../cli/outbox-cli.js';
import { PublicApi } from '../docs/reference/public-api.js';
import { optionNames } from './option-names.js';

/** One line for each export with its members and options, and each CLI command with its flags. */
export async function readPublicSurface(): Promise<string[]> {
  const api = new PublicApi();
  return [...exportedNames(api), ...optionNames(api), ...(await commandFlags([]))];
}

function exportedNames({ subpaths, checker }: PublicApi): string[] {
  const isPublic = ({ name, valueDeclaration }: ts.Symbol) =>
    /^[a-z]/i.test(name) &&
    valueDeclaration?.getSourceFile().isDeclarationFile === false &&
    !(ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);
  return subpaths.flatMap(({ name, exports }) =>
    exports.map((symbol) => {
      const members = [...checker.getDeclaredTypeOfSymbol(symbol).getProperties(), ...(symbol.exports?.values() ?? [])];
      const kind = symbol.flags & ts.SymbolFlags.Value ? '(value)' : '(type)';
      return [`${name} ${symbol.name}:`, kind, ...members.filter(isPublic).map((member) => member.name)].join(' ');
    }),
  );
}

async function commandFlags(command: string[]): Promise<string[]> {
  const [options = '', commands = ''] = (await outboxHere([...command, '--help'])).out.split('\nCommands:');
  const lines = [`${['outbox', ...command].join(' ')}: ${options.match(/(?<=^ {2}(-\w, )?)--[\w-]+/gm)?.join(' ')}`];
  for (const name of commands.match(/(?<=^ {2})[a-z][\w-]*/gm) ?? []) {
    if (name !== 'help') lines.push(...(await commandFlags([...command, name])));
  }
  return lines;
}
