// Many services take a key in the path or the query of a URL, and error texts repeat it. These functions never make a text
// longer, so one that has been truncated stays within its limit.

export const REMOVED_PATH = '[path]';

/** A word, without the punctuation that follows it. The lookbehind keeps the time linear on a long run of punctuation. */
const WORD = /(?<![^\s"<>])[^\s"<>]*[^\s"<>.,;:')]/g;
/** The start of a word up to the host of a URL that is not a file's. A host that may follow a password is left out. */
const ORIGIN = /^[^/?]*?\w(?<!\bfile):(?:\\?\/){2}((?![^/:]*:.*@)[^/?#@]*(?=[/?#]|$))?/i;
/** The start of a word up to an absolute path, which follows a delimiter or the name of a host. */
const BEFORE_ABSOLUTE_PATH = /^([^/]*([^\w/]|\.[a-z]{2,}|:\d+))?(?=\/)/i;
const METHOD = /\b(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)[ :'"]+$/;
const QUERY = /[?&][^?&=]+=|%2f/i;

/** Removes what is certainly a part of a URL: all that follows a host, a path behind an HTTP method, and a query. */
export function withoutUrlPaths(text: string): string {
  return shortenWords(text, (word, before) => {
    const start = BEFORE_ABSOLUTE_PATH.exec(word)?.[0];
    if (start !== undefined && METHOD.test(before + start)) return start;
    return ORIGIN.exec(word)?.[0] ?? (QUERY.test(word) ? '' : word);
  });
}

/**
 * Also removes absolute paths, for a text that a server may have written.
 *
 * @param options.isRefusal also removes other words with a slash, except codes, as in "No static resource v1/key".
 */
export function withoutPaths(text: string, { isRefusal }: { readonly isRefusal: boolean }): string {
  return shortenWords(withoutUrlPaths(text), (word, before) => {
    if (ORIGIN.test(word)) return word;
    const isRelativePath = isRefusal && word.includes('/') && !before.endsWith('code ');
    return BEFORE_ABSOLUTE_PATH.exec(word)?.[0] ?? (isRelativePath ? '' : word);
  });
}

/** @param keep returns the start of the word that stays. It also gets the ten characters before the word. */
function shortenWords(text: string, keep: (word: string, before: string) => string): string {
  return text.replace(WORD, (word: string, at: number) => {
    const shortened = keep(word, text.slice(Math.max(0, at - 10), at)) + REMOVED_PATH;
    return shortened.length <= word.length ? shortened : word;
  });
}
