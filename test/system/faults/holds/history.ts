import { onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';

/**
 * - `applied`: the handler's own row.
 * - `parked`, `followed`: parked after a failure, or behind another message.
 * - `redriven`, `resumed`: a holder or a follower was removed after it had been processed.
 * - `discarded`, `released`, `erased`: an operator has let later events pass it.
 */
export type Change = 'applied' | 'parked' | 'followed' | 'redriven' | 'resumed' | 'discarded' | 'released' | 'erased';

const GIVEN_UP: readonly Change[] = ['discarded', 'released', 'erased'];

export type Entry = {
  readonly eventId: string;
  readonly change: Change;
  /** Of a row that was removed or released: whether it had never failed, and whether an earlier one held its aggregate. */
  readonly wasUntried: boolean | null;
  readonly wasBehind: boolean | null;
};

/** The transaction of an erasure must run this first, because its deletions look like discards. */
export const MARK_ERASURE = "set local test.removal = 'erased'";

// A trigger writes the history, so it does not depend on what a process reports before it is killed.
const HISTORY = `
create table history (id bigserial, event_id text, change text, was_untried boolean, was_behind boolean);
create function write_history() returns trigger language plpgsql as $$
begin
  if new.parked_at is not null and new.hold is not null and (old.parked_at is null or old.hold <> new.hold) then
    insert into history (event_id, change)
    values (new.message_id, case new.hold when 'waits' then 'followed' else 'parked' end);
  elsif old.hold is not null and new.hold is null then
    insert into history (event_id, change, was_untried, was_behind) values (
      old.message_id,
      case
        when exists (select from processed_events where event_id = old.message_id)
          then case old.hold when 'waits' then 'resumed' else 'redriven' end
        when tg_op = 'UPDATE' then 'released'
        else coalesce(nullif(current_setting('test.removal', true), ''), 'discarded')
      end,
      old.hold = 'waits',
      exists (
        select from processed_events_failed where aggregate_digest = old.aggregate_digest and hold is not null and id < old.id
      )
    );
  end if;
  return null;
end $$;
create trigger history after insert or update or delete on processed_events_failed
  for each row execute function write_history()`;

/** An inbox's database that is dropped after the test. Its handler must add the `applied` rows to `history`. */
export async function createDatabaseWithHistory(): Promise<TestDatabase> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(HISTORY);
  return database;
}

export function readHistory(database: TestDatabase): Promise<Entry[]> {
  return database.query<Entry>(
    'select event_id as "eventId", change, was_untried as "wasUntried", was_behind as "wasBehind" from history order by id',
  );
}

export function eventsWith(history: readonly Entry[], ...changes: readonly Change[]): Set<string> {
  return new Set(history.filter(({ change }) => changes.includes(change)).map(({ eventId }) => eventId));
}

export function countChanges(history: readonly Entry[]): Record<Change, number> {
  const counts = { applied: 0, parked: 0, followed: 0, redriven: 0, resumed: 0, discarded: 0, released: 0, erased: 0 };
  for (const { change } of history) counts[change] += 1;
  return counts;
}

/**
 * Checks the history so far. An event that an operator has given up has no place in the order, because its broker can deliver it again.
 *
 * @param aggregates the event ids of each aggregate, in their order.
 */
export function findViolations(aggregates: readonly (readonly string[])[], history: readonly Entry[]): string[] {
  const earlierOf = new Map(aggregates.flatMap((ids) => ids.map((id, index) => [id, ids.slice(0, index)] as const)));
  const [applied, givenUp] = [new Set<string>(), new Set<string>()];
  const isUnfinished = (id: string): boolean => !applied.has(id) && !givenUp.has(id);
  const violations: string[] = [];
  for (const { eventId, change, wasUntried, wasBehind } of history) {
    if (change === 'applied') {
      const passed = givenUp.has(eventId) ? undefined : earlierOf.get(eventId)?.find(isUnfinished);
      if (passed !== undefined) violations.push(`${eventId} was applied before ${passed}`);
      if (applied.has(eventId)) violations.push(`${eventId} was applied twice`);
      applied.add(eventId);
    }
    if (change === 'discarded' && wasUntried) violations.push(`${eventId} was discarded without an attempt`);
    if ((change === 'discarded' || change === 'released') && wasBehind)
      violations.push(`${eventId} was ${change} behind a holder`);
    if (GIVEN_UP.includes(change)) givenUp.add(eventId);
  }
  return violations;
}

/** The events of a finished run that were neither applied nor given up. */
export function findLost(ids: readonly string[], history: readonly Entry[]): string[] {
  const finished = eventsWith(history, 'applied', ...GIVEN_UP);
  return ids.filter((id) => !finished.has(id));
}
