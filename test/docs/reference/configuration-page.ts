import { type DocumentedOption, documentedOptions } from './documented-options.js';
import { generated, table } from './markdown.js';
import { OPTION_TYPES, type OptionType } from './option-types.js';
import type { PublicApi } from './public-api.js';

/** Every option: the type and meaning from its doc comment, default and bounds from the library, which was asked. */
export function configurationPage(api: PublicApi): string {
  const introduction = [
    'An option with a range must be an integer within it, or startup fails.',
    'The suffixes `Ms`, `Seconds` and `Bytes` give the unit. If the default is "unset", leaving the option out can differ from setting it to the value that the description names.',
  ].join(' ');
  const firstSections = new Map<string, string>();
  const sections = OPTION_TYPES.map((type) => sectionOf(api, type, firstSections));
  return `${[generated('Options', introduction), ...sections].join('\n\n')}\n`;
}

/** @param firstSections the section that first had each row. An identical row of a later section becomes a link to it. */
function sectionOf(api: PublicApi, optionType: OptionType, firstSections: Map<string, string>): string {
  const { name, where } = optionType;
  const rows: string[][] = [];
  const links: string[] = [];
  for (const option of documentedOptions(api, optionType)) {
    const row = [`\`${option.name}\``, valuesOf(option), defaultOf(option), descriptionOf(option)];
    const first = firstSections.get(row.join());
    if (first === undefined || option.isRequired) {
      firstSections.set(row.join(), name);
      rows.push(row);
    } else {
      links.push(`[\`${option.name}\`](#${first.toLowerCase()})`);
    }
  }
  return [
    `## ${name}`,
    `\`${where}\``,
    ...(rows.length === 0 ? [] : [table(['option', 'values', 'default', 'description'], rows)]),
    ...(links.length === 0 ? [] : [`Shared options: ${links.join(', ')}.`]),
  ].join('\n\n');
}

/** What was applied where it says something; the comment's words for what is made at the start, such as a host name. */
function defaultOf(option: DocumentedOption): string {
  const { applied, isRequired, comment } = option;
  if (isRequired) return 'required';
  // No value has the effect of leaving such an option out, so its description says what happens.
  if (comment.includes('If unset')) return 'unset';
  if (typeof applied === 'number' && isWithinBounds(applied, option)) return thousands(applied);
  if (typeof applied === 'boolean' && !/default: \w+ if /i.test(comment)) return String(applied);
  if (typeof applied === 'string' && comment.includes(`\`${applied}\``)) return `\`${applied}\``;
  const [, marked] = /(`[^`]+`) \(default\)/.exec(comment) ?? [];
  return marked ?? /\bdefault:? ((?:`[^`]*`|[^.;:])+)/i.exec(comment)?.[1]?.trim() ?? 'none';
}

/** The doc comment without the default and the bounds, which have their own columns. */
function descriptionOf({ comment }: DocumentedOption): string {
  return comment

    .replace(' (default)', '')
    .replace(/(?:[;,] d|\. D)efault:? (?:`[^`]*`|[^.;:])+/, '')
    .replace(/; \d[\d,]* to (?:\d[\d,]*(?: days)?|ten years|(?:a|one) (?:day|week))(?=\.)/, '');
}

function valuesOf({ type, bounds }: DocumentedOption): string {
  // These modifiers say nothing about the values that a user may write.
  if (bounds === undefined) return `\`${type.replaceAll('readonly ', '').replace('(string & {})', 'string')}\``;
  return `${thousands(bounds.min)}${bounds.max === undefined ? ' or more' : `–${thousands(bounds.max)}`}`;
}

/** 0 stands for "not limited" where an option begins at 1. */
function isWithinBounds(value: number, { bounds }: DocumentedOption): boolean {
  return bounds !== undefined && value >= bounds.min && value <= (bounds.max ?? value);
}

function thousands(value: number): string {
  return value.toLocaleString('en');
}
