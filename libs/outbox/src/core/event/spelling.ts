/**
 * What a text has in common with its copies that are trimmed or changed in case, in any locale. Accents are left out, because a
 * change of case adds or removes them in Turkish, Lithuanian and Greek. Both conversions are needed: "ẞ" becomes "ß", and that "SS".
 */
export function spellingOf(text: string): string {
  return text
    .normalize('NFD')
    .toLowerCase()
    .toUpperCase()
    .replaceAll(/[\u0300-\u036f]/g, '')
    .trim();
}
