/**
 * A condition on the event `e`: it is older than `windowMs`, and none of the tables `processed` has a record of it under the
 * destination's name, as a listener would.
 */
export function isBeyondRecords(processed: readonly string[], destination: string, windowMs: string): string {
  const hasNoRecord = (table: string): string =>
    `not exists (select from ${table} r where r.consumer_name = ${destination} and r.event_id = e.id::text)`;
  return [`e.created_at < now() - ${windowMs} * interval '1 millisecond'`, ...processed.map(hasNoRecord)].join(' and ');
}
