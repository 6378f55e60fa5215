/** An expression: a number of milliseconds as an interval. */
export function milliseconds(number: string): string {
  return `${number} * interval '1 millisecond'`;
}

/** An expression: the milliseconds since 1970 of a time, or the length of an interval. */
export function inMs(value: string): string {
  return `(extract(epoch from ${value}) * 1000)::float8`;
}

/** An expression: the time for a number of milliseconds since 1970. */
export function timeOfMs(number: string): string {
  return `to_timestamp(${number} / 1000)`;
}
