// Many services take a key in the path or the query of a URL, and error texts repeat it.

const PLACEHOLDER = '[path]';
const HTTP_URL = /\b(https?:\/\/)(?:[^\s/?#]*@)?([^\s/?#]*)(\S*)/gi;
const ABSOLUTE_PATH = /^(\W*?|\W*\w+[:=]\W*?)\/\S+/;
const PATH_OR_QUERY = /\S\/\S|%2f|[?&][^\s=]+=/i;
/** A media type, a date or a fraction, and "and/or". */
const HARMLESS = /^\W*((application|text|image|audio|video|multipart)\/[a-z.+-]+|\d{1,4}(\/\d{1,4}){1,2}|and\/or)\W*$/;

/** Keeps only the scheme and the host of each HTTP URL. */
export function withoutUrlPaths(text: string): string {
  return text.replace(
    HTTP_URL,
    (_, scheme: string, host: string, rest: string) => scheme + host + (rest && PLACEHOLDER),
  );
}

/** Also replaces each word that may be a path or a query on its own, as in "Cannot POST /v1/key". */
export function withoutPaths(text: string): string {
  return text.replace(/\S+/g, (word) => {
    if (/^[^/?]*\bhttps?:\/\//i.test(word)) return withoutUrlPaths(word);
    if (ABSOLUTE_PATH.test(word)) return word.replace(ABSOLUTE_PATH, `$1${PLACEHOLDER}`);
    return PATH_OR_QUERY.test(word) && !HARMLESS.test(word) ? PLACEHOLDER : word;
  });
}

/** What the two functions above leave of a value. That must still be masked if the value is sensitive. */
export function remaindersOf(value: string): string[] {
  return [withoutUrlPaths(value), withoutPaths(value)].filter((remainder) => remainder !== PLACEHOLDER);
}
