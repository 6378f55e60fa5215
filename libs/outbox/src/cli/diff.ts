import { structuredPatch } from 'diff';

/** A line diff with two lines of context. Every line of a new file is an addition. */
export function diff(path: string, before: string | undefined, after: string): string {
  const { hunks } = structuredPatch(path, path, before ?? '', after, '', '', { context: 2, stripTrailingCr: true });
  const shown = hunks.map(({ lines }) => lines.map((line) => `${line[0]} ${line.slice(1)}`.trimEnd()).join('\n'));
  return `${path}${before === undefined ? ' (new)' : ''}\n${shown.join('\n  …\n')}`;
}
