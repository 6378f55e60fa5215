// A cursor is the emit time of an event in microseconds and its id, joined by `_`. A search continues with what sorts before it.

/** The cursor that continues with the events emitted before a time. */
export function cursorBefore(time: Date): string {
  return `${time.toISOString().replace('Z', '000Z')}_00000000-0000-0000-0000-000000000000`;
}

/** Rounded down to milliseconds. */
export function timeOfCursor(cursor: string): Date {
  return new Date(cursor.slice(0, cursor.indexOf('_')));
}
