/** An expression: the index key of a header. It is truncated, because an oversized index entry fails the emit. */
export function headerKey(header: string): string {
  return `left(headers ->> '${header}', 255)`;
}
