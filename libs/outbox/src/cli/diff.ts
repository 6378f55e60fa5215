const CONTEXT_LINES = 2;

interface Line {
  readonly mark: ' ' | '+' | '-';
  readonly text: string;
}

/** A line diff with two lines of context. Every line of a new file is an addition. */
export function diff(path: string, before: string | undefined, after: string): string {
  const lines =
    before === undefined ? linesOf(after).map((text) => plus(text)) : compare(linesOf(before), linesOf(after));
  const isNear = (index: number): boolean =>
    lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some(({ mark }) => mark !== ' ');
  const shown = lines.flatMap(({ mark, text }, index) => {
    if (isNear(index)) return [`${mark} ${text}`.trimEnd()];
    return isNear(index - 1) ? ['  …'] : [];
  });
  return [`${path}${before === undefined ? ' (new)' : ''}`, ...shown].join('\n');
}

/** Uses the longest common subsequence of lines, which is fast enough for source files. */
function compare(before: readonly string[], after: readonly string[]): Line[] {
  const common = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1));
  const at = (i: number, j: number): number => common[i]?.[j] ?? 0;
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const row = common[i];
      if (row) row[j] = before[i] === after[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  const lines: Line[] = [];
  let [i, j] = [0, 0];
  while (i < before.length || j < after.length) {
    const [old, fresh] = [before[i], after[j]];
    if (old !== undefined && old === fresh) {
      lines.push({ mark: ' ', text: old });
      i++;
      j++;
    } else if (old !== undefined && (fresh === undefined || at(i + 1, j) >= at(i, j + 1))) {
      lines.push({ mark: '-', text: old });
      i++;
    } else {
      lines.push(plus(fresh ?? ''));
      j++;
    }
  }
  return lines;
}

function plus(text: string): Line {
  return { mark: '+', text };
}

function linesOf(text: string): string[] {
  return text.replace(/\r?\n$/, '').split(/\r?\n/);
}
