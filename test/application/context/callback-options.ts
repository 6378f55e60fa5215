import ts from 'typescript';
import { OPTION_TYPES } from '../../docs/reference/option-types.js';
import { PublicApi } from '../../docs/reference/public-api.js';

/** PublicApi does not load other packages. Their types count as functions unless they are listed here. */
const FOREIGN_DATA_TYPES: readonly string[] = [
  'AbortSignal',
  'EntityManager',
  'InjectionToken',
  'InjectionToken<DataSource>',
  "ModuleMetadata['imports']",
  'Options.Connect',
  'SocketOptions',
  'SQSClient',
  'SQSClientConfig',
];

/** Every function that an application can pass in an exported options type, at any depth, as `Type.property`. */
export function callbackOptions(): string[] {
  const api = new PublicApi();
  const { checker } = api;
  const found = new Set<string>();
  const visited = new Set<ts.Type>();

  const visitType = (type: ts.Type): void => {
    if (visited.has(type)) return;
    visited.add(type);
    if (type.isUnionOrIntersection()) type.types.forEach(visitType);
    if (!(type.flags & ts.TypeFlags.Object)) return;
    const elements = checker.getIndexInfosOfType(type).map((index) => index.type);
    elements.forEach(visitType);
    type.getProperties().forEach(visitProperty);
  };

  const visitProperty = (property: ts.Symbol): void => {
    const [declaration] = property.declarations ?? [];
    if (declaration === undefined || declaration.getSourceFile().fileName.includes('/node_modules/')) return;
    if (!ts.isPropertySignature(declaration) && !ts.isMethodSignature(declaration)) return;
    if (property.getJsDocTags().some(({ name }) => name === 'internal')) return;
    const type = checker.getTypeOfSymbol(property);
    if (holdsFunction(checker, type) || mayBeForeignFunction(checker, declaration.type)) {
      found.add(`${ownerOf(declaration)}.${property.name}`);
    }
    visitType(type);
  };

  const exported = api.subpaths.flatMap(({ exports }) => exports).map(({ name }) => name);
  const names = [...OPTION_TYPES.map(({ name }) => name), ...exported.filter((name) => name.endsWith('Options'))];
  for (const name of names) visitType(checker.getDeclaredTypeOfSymbol(api.interfaceNamed(name)));
  return [...found].sort();
}

/** Whether a value of the type can be a function, or a list or record of functions. */
function holdsFunction(checker: ts.TypeChecker, type: ts.Type): boolean {
  const members = type.isUnion() ? type.types : [type];
  const elements = members.flatMap((member) => checker.getIndexInfosOfType(member).map((index) => index.type));
  return [...members, ...elements].some((member) => member.getCallSignatures().length > 0);
}

/** Reads a union member by member, because one unresolved member turns the whole type into `any`. */
function mayBeForeignFunction(checker: ts.TypeChecker, node: ts.TypeNode | undefined): boolean {
  if (node === undefined) return false;
  if (ts.isUnionTypeNode(node)) return node.types.some((member) => mayBeForeignFunction(checker, member));
  const type = checker.getTypeFromTypeNode(node);
  if (type.flags & ts.TypeFlags.Any) return !FOREIGN_DATA_TYPES.includes(node.getText());
  return node.parent.kind === ts.SyntaxKind.UnionType && holdsFunction(checker, type);
}

function ownerOf(declaration: ts.Node): string {
  const isNamed = (node: ts.Node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);
  return ts.findAncestor(declaration, isNamed)?.name.text ?? 'anonymous';
}
