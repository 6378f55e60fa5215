import ts from 'typescript';
import { ConfigurationError } from '../../../libs/outbox/src/core/support/errors.js';
import type { OptionType } from './option-types.js';
import type { PublicApi } from './public-api.js';

export interface DocumentedOption {
  readonly name: string;
  readonly type: string;
  readonly isRequired: boolean;
  readonly comment: string;
  /** What the library goes by when the option is left out: text, number or boolean, else undefined. */
  readonly applied: string | number | boolean | undefined;
  /** The bounds of a numeric option, taken from the error that the library throws for NaN. */
  readonly bounds: { readonly min: number; readonly max: number | undefined } | undefined;
}

/** Options that are called otherwise once they are resolved. */
const RESOLVED_NAMES: Readonly<Record<string, string>> = { preparedStatements: 'preparesStatements' };

export function documentedOptions(api: PublicApi, optionType: OptionType): DocumentedOption[] {
  const declared = api.checker.getDeclaredTypeOfSymbol(api.interfaceNamed(optionType.name));
  const applied = optionType.resolve?.({}) ?? {};
  return declared.getProperties().map((property) => {
    const { type, isRequired } = readDeclaration(api, property);
    const value: unknown = Reflect.get(applied, RESOLVED_NAMES[property.name] ?? property.name);
    return {
      name: property.name,
      type,
      isRequired,
      comment: api.commentOf(property).replaceAll(/\s+/g, ' '),
      applied: isPrimitive(value) ? value : undefined,
      bounds: type === 'number' ? boundsOf(optionType, property.name) : undefined,
    };
  });
}

function readDeclaration(api: PublicApi, property: ts.Symbol): Pick<DocumentedOption, 'type' | 'isRequired'> {
  const method = property.declarations?.find(ts.isMethodSignature);
  if (method !== undefined) {
    const parameters = method.parameters.map((parameter) => parameter.getText()).join(', ');
    return { type: `(${parameters}) => ${method.type?.getText()}`, isRequired: method.questionToken === undefined };
  }
  const declaration = property.declarations?.find(ts.isPropertySignature);
  if (declaration?.type === undefined) throw new Error(`the option ${property.name} has no type of its own`);
  return {
    type: writtenOut(api, declaration.type).getText().replaceAll(/\s+/g, ' '),
    isRequired: declaration.questionToken === undefined,
  };
}

/** A name that stands for a few words is of no use to a reader who is to write one of them. */
function writtenOut(api: PublicApi, type: ts.TypeNode): ts.TypeNode {
  if (!ts.isTypeReferenceNode(type)) return type;
  const named = api.checker.getTypeFromTypeNode(type).aliasSymbol?.declarations?.find(ts.isTypeAliasDeclaration)?.type;
  const isListOfWords = named !== undefined && ts.isUnionTypeNode(named) && named.types.every(ts.isLiteralTypeNode);
  return isListOfWords ? named : type;
}

function boundsOf({ name, resolve }: OptionType, option: string): DocumentedOption['bounds'] {
  if (resolve === undefined) return undefined;
  try {
    resolve({ [option]: Number.NaN });
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const [, min, max] = /whole number from (\d+)(?: to (\d+))?/.exec(error.message) ?? [];
    if (min !== undefined) return { min: Number(min), max: max === undefined ? undefined : Number(max) };
  }
  throw new Error(`${name}.${option} takes NaN: it needs bounds, and an error that says them`);
}

function isPrimitive(value: unknown): value is string | number | boolean {
  return ['string', 'number', 'boolean'].includes(typeof value);
}
