export function hasWildcard(subject: string): boolean {
  const tokens = subject.split('.');
  return tokens.includes('*') || tokens.at(-1) === '>';
}

/** Whether some subject matches both. `*` stands for one token, and a final `>` for one or more. */
export function subjectsOverlap(one: string, other: string): boolean {
  const sides = [one.split('.'), other.split('.')] as const;
  const [left, right] = sides;
  for (let index = 0; index < Math.min(left.length, right.length); index += 1) {
    if (sides.some((tokens) => tokens[index] === '>' && index === tokens.length - 1)) return true;
    if (left[index] !== right[index] && sides.every((tokens) => tokens[index] !== '*')) return false;
  }
  return left.length === right.length;
}
