/** The message continues a sentence about the flag or field: `must be a whole number.` */
export class InvalidInput extends Error {}

/** Removes what copying adds to a value: quotes, invisible characters, and unusual spaces, dashes and digit widths. */
export function plainText(text: string): string {
  return text
    .replaceAll(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'))
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[\u2010-\u2015\u2212]/g, '-')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^["'`“‘](.*)["'`”’]$/, '$1')
    .trim();
}
