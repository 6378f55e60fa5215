import { MAX_ERROR_CHARACTERS } from '../../support/errors/describe-error.js';
import { MASK } from './mask.js';

/** Shorter values occur in unrelated words and numbers too often. */
const SHORTEST_MASKED_TEXT = 3;

/** The start of a part of a text, and the position after it. */
type Range = readonly [start: number, end: number];

/** Replaces each value in a text: as it is, as in a JSON string, and as in a URL. Overlapping values become one mask. */
export function maskText(text: string, values: readonly string[]): string {
  const forms = values
    .filter((value) => value.length >= SHORTEST_MASKED_TEXT)
    .flatMap((value) => [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value.toWellFormed())]);
  const ranges = [...new Set(forms)].flatMap((form) => [...occurrences(text, form), ...cutOccurrence(text, form)]);
  let masked = '';
  let position = 0;
  for (const [start, end] of ranges.sort(([one], [other]) => one - other)) {
    if (start >= position) masked += text.slice(position, start) + MASK;
    position = Math.max(position, end);
  }
  return masked + text.slice(position);
}

function occurrences(text: string, form: string): Range[] {
  const ranges: Range[] = [];
  for (let at = text.indexOf(form); at !== -1; at = text.indexOf(form, at + form.length)) {
    ranges.push([at, at + form.length]);
  }
  return ranges;
}

/** The library shortens long errors, which can leave the beginning of a value at the end. */
function cutOccurrence(text: string, form: string): Range[] {
  if (text.length < MAX_ERROR_CHARACTERS) return [];
  const beginning = form.slice(0, SHORTEST_MASKED_TEXT);
  for (let at = text.indexOf(beginning, text.length - form.length); at !== -1; at = text.indexOf(beginning, at + 1)) {
    // The last character may be a replaced half of a surrogate pair.
    if (form.startsWith(text.slice(at, -1))) return [[at, text.length]];
  }
  return [];
}
