const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;

const SIZES = [
  ['GiB', 1024 ** 3],
  ['MiB', 1024 ** 2],
  ['KiB', 1024],
] as const;

/** Formats a duration in the largest unit that fits at least twice: `3 days`, `90 seconds`, `20 ms`. */
export function durationInWords(ms: number): string {
  const [unit, size] = UNITS.find(([, length]) => ms >= 2 * length) ?? ['ms', 1];
  const count = Math.round(ms / size);
  return unit === 'ms' ? `${count} ms` : `${count} ${unit}s`;
}

/** Formats a size in the largest unit that fits at least twice: `3 GiB`, `900 MiB`, `20 bytes`. */
export function bytesInWords(bytes: number): string {
  const [unit, size] = SIZES.find(([, length]) => bytes >= 2 * length) ?? ['bytes', 1];
  return `${Math.round(bytes / size)} ${unit}`;
}

/** Lists the first five names and counts the rest. */
export function namesInWords(names: readonly string[]): string {
  const shown = names.slice(0, 5).join(', ');
  return names.length > 5 ? `${shown} and ${names.length - 5} more` : shown;
}
