import { type DocumentedOption, documentedOptions } from './documented-options.js';
import { generated, table } from './markdown.js';
import { OPTION_TYPES, type OptionType } from './option-types.js';
import type { PublicApi } from './public-api.js';

/** The options that a usual application sets: the section that describes each, how it is written, and why. */
const USUAL_OPTIONS = [
  ['OutboxRootOptions', 'listeners', 'true', 'Deliver events to `@OnOutboxEvent` methods'],
  ['OutboxRootOptions', 'retention', '{ deliveredForMs }', 'Delete old events; otherwise they are kept forever'],
  ['OutboxRootOptions', 'hooks', '{ onDeadLettered }', 'Report an event that has failed for good'],
  ['OutboxRootOptions', 'schema', "'outbox'", 'Keep the tables out of `public`; give the migrations the same `schema`'],
  ['OutboxRootOptions', 'dispatcher', '{ schedule: false }', 'Deliver only on request, in tests and scripts'],
  ['OutboxRootOptions', 'destinations', '{ name: { transport } }', 'Reach another service or a broker'],
  ['OutboxRootOptions', 'routes', '[{ events, to }]', 'Choose the events for those destinations'],
  ['DestinationOptions', 'timeoutMs', '60_000', 'State how long a listener may take'],
  ['DestinationOptions', 'maxAttempts', '5', 'Give up on a failing event sooner or later'],
  ['DestinationOptions', 'rateLimit', '{ limit: 10 }', "Stay within a provider's quota"],
  ['EmitOptions', 'delayMs', '60_000', 'Deliver an event later'],
  ['InboxModuleOptions', 'secret', "'whsec_…'", 'Verify the requests of another service'],
] as const;

const PLACES = {
  OutboxRootOptions: '`OutboxModule`',
  DestinationOptions: 'A listener or destination',
  EmitOptions: '`emit()`',
  InboxModuleOptions: '`InboxModule`',
};

/** Every option: the type and meaning from its doc comment, default and bounds from the library, which was asked. */
export function configurationPage(api: PublicApi): string {
  const introduction = [
    'An option with a range must be an integer within it, or startup fails.',
    'The suffixes `Ms`, `Seconds` and `Bytes` give the unit. If the default is "unset", any value changes the behavior, even the one that the description names.',
  ].join(' ');
  const firstSections = new Map<string, string>();
  const sections = OPTION_TYPES.map((type) => sectionOf(api, type, firstSections));
  return `${[generated('Options', introduction), usualOptions(api), ...sections].join('\n\n')}\n`;
}

function usualOptions(api: PublicApi): string {
  const rows = USUAL_OPTIONS.map(([section, name, example, purpose]) => {
    const declared = api.checker.getDeclaredTypeOfSymbol(api.interfaceNamed(section));
    if (declared.getProperty(name) === undefined) throw new Error(`${section} has no option ${name}`);
    return [`\`${name}: ${example}\``, `[${PLACES[section]}](#${section.toLowerCase()})`, purpose];
  });
  return [
    '## Usual options',
    'Most applications set only some of these, and [`transaction: false`](../guides/listeners.md#calling-another-service) on a listener that calls another service.',
    table(['example', 'where', 'purpose'], rows),
  ].join('\n\n');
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
  // The comment on a constructor's options would only repeat the heading.
  const summary = where.startsWith('new ') ? '' : ` ${api.commentOf(api.interfaceNamed(name))}`;
  return [
    `## ${name}`,
    `\`${where}\`.${summary}`,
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
  if (bounds === undefined) return `\`${type}\``;
  return `${thousands(bounds.min)}${bounds.max === undefined ? ' or more' : `–${thousands(bounds.max)}`}`;
}

/** 0 stands for "not limited" where an option begins at 1. */
function isWithinBounds(value: number, { bounds }: DocumentedOption): boolean {
  return bounds !== undefined && value >= bounds.min && value <= (bounds.max ?? value);
}

function thousands(value: number): string {
  return value.toLocaleString('en');
}
