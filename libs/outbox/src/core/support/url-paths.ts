// Many services take a key in the path or the query of a URL, and error texts repeat it. These functions never make a text
// longer, so one that has been truncated stays within its limit.

export const REMOVED_PATH = '[path]';

/** A word, without the punctuation that follows it. The lookbehind keeps the time linear on a long run of punctuation. */
const WORD = /(?<![^\s"<>])[^\s"<>]*[^\s"<>.,;:')]/g;
/** The start of a word up to the host of a web URL. A host is not kept if it has a user or a password. Its path may be removed already. */
const ORIGIN =
  /^[^/?]*?\b(?:http|ws)s?:(?:\\?\/){2}((\[[\da-f:]+\]|[^/?#@:]*)(:\d+[^\w/?#@]*)?(?=[/?#]|\[path\]$|$))?/i;
/** The start of a word up to an absolute path, which follows a delimiter or the name of a host. */
const BEFORE_ABSOLUTE_PATH = /^([^/]*([^\w/]|\.[a-z]{2,}|:\d+))?(?=\/)/i;
const METHOD = /\b(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)[ :'"]+$/;
/** A query, an encoded path, or a web URL in the middle of a word. */
const PART_OF_URL = /[?&][^?&=]+=|%2f|(http|ws)s?:\/\//i;
/** In a URL of any scheme: a user, or a password whose `@` may have been cut off. */
const CREDENTIALS = /:\/\/([^/@]*@|[^/:[]*:(?!\d+\b))/;
/** What `fetch` says before an address that has no scheme. */
const BEFORE_INVALID_URL = 'URL from ';
const CONTEXT_CHARACTERS = 12;

/**
 * Removes what is certainly a part of a URL: all that follows a web host, a path behind an HTTP method, a query, and
 * credentials. The path of another scheme stays, because it names a file or a database.
 */
export function withoutUrlPaths(text: string): string {
  return shortenWords(text, (word, before) => {
    const start = BEFORE_ABSOLUTE_PATH.exec(word)?.[0];
    if (start !== undefined && METHOD.test(before + start)) return start;
    const isInvalidUrl = before.endsWith(BEFORE_INVALID_URL) && word.includes('/');
    return ORIGIN.exec(word)?.[0] ?? (isInvalidUrl || PART_OF_URL.test(word) || CREDENTIALS.test(word) ? '' : word);
  });
}

/**
 * Also removes absolute paths, for a text that a server may have written. The field and the pattern of a validation
 * message stay, as in "/items/0 must be an object".
 *
 * @param options.isRefusal also removes other words with a slash, except codes, as in "No static resource v1/key".
 */
export function withoutPaths(text: string, { isRefusal }: { readonly isRefusal: boolean }): string {
  return shortenWords(withoutUrlPaths(text), (word, before, after) => {
    const isValidation = !isRefusal && (after.startsWith(' must ') || before.endsWith('must match '));
    if (isValidation || ORIGIN.test(word)) return word;
    const isRelativePath = isRefusal && word.includes('/') && !before.endsWith('code ');
    return BEFORE_ABSOLUTE_PATH.exec(word)?.[0] ?? (isRelativePath ? '' : word);
  });
}

/** @param keep returns the start of the word that stays. It also gets a few characters on each side of the word. */
function shortenWords(text: string, keep: (word: string, before: string, after: string) => string): string {
  return text.replace(WORD, (word: string, at: number) => {
    const before = text.slice(Math.max(0, at - CONTEXT_CHARACTERS), at);
    const after = text.slice(at + word.length, at + word.length + CONTEXT_CHARACTERS);
    const shortened = keep(word, before, after) + REMOVED_PATH;
    return shortened.length <= word.length ? shortened : word;
  });
}
