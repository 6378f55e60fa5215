import { DAY_MS, monotonicMs } from '../../core/support/timing.js';

const FIRST_SPAN_MS = 300_000;
const SHORTEST_SPAN_MS = 1000;
const LARGEST_STEP = 8;
/** A statement with less time than this would hardly finish its planning. */
const SHORTEST_TIMEOUT_MS = 50;

/** A part of the log by emit time. An end that is undefined is open. */
interface LogWindow {
  /** Inclusive. */
  readonly from: Date | undefined;
  /** Exclusive. */
  readonly before: Date | undefined;
  readonly timeoutMs: number | undefined;
}

interface Scan<Row> {
  /** The time at which to start going back. */
  readonly endMs: number;
  readonly limit: number;
  readonly timeBudgetMs: number;
  /** Returns the matches in a window, newest first, or undefined if its time ran out. */
  read(window: LogWindow): Promise<readonly Row[] | undefined>;
}

/**
 * Reads the log backwards in windows, until it has `limit` rows, the log ends or the time budget is spent.
 *
 * The first window has no timeout, so a search that is continued always advances. On a busy log it fills the page. Then come
 * a day and the whole rest, which completes most searches. If one of them takes too long, each further window is sized by
 * the time that the previous one took.
 *
 * @returns `stoppedAt` if the budget was spent: every earlier event is still to be searched.
 */
export async function scanBackwards<Row>(scan: Scan<Row>): Promise<{ rows: Row[]; stoppedAt?: Date }> {
  const deadlineMs = monotonicMs() + scan.timeBudgetMs;
  const rows: Row[] = [];
  let plannedSpansMs = [DAY_MS, Number.POSITIVE_INFINITY];
  let spanMs = FIRST_SPAN_MS;
  let before: Date | undefined;
  for (;;) {
    const startedAtMs = monotonicMs();
    // Half of what is left, so that a shorter window can follow a timeout.
    const timeoutMs = before === undefined ? undefined : Math.floor((deadlineMs - startedAtMs) / 2);
    if (timeoutMs !== undefined && timeoutMs < SHORTEST_TIMEOUT_MS) return { rows, stoppedAt: before };

    const fromMs = Math.floor(((before?.getTime() ?? scan.endMs) - spanMs) / 1000) * 1000;
    const from = fromMs > 0 ? new Date(fromMs) : undefined;
    const found = await scan.read({ from, before, timeoutMs });
    if (found === undefined) {
      plannedSpansMs = [];
      spanMs = Number.isFinite(spanMs) ? Math.max(SHORTEST_SPAN_MS, spanMs / LARGEST_STEP) : DAY_MS;
      continue;
    }

    rows.push(...found);
    if (from === undefined || rows.length >= scan.limit) return { rows };
    before = from;
    const nowMs = monotonicMs();
    const affordable = (deadlineMs - nowMs) / 4 / Math.max(1, nowMs - startedAtMs);
    spanMs = plannedSpansMs.shift() ?? Math.max(SHORTEST_SPAN_MS, spanMs * Math.min(affordable, LARGEST_STEP));
  }
}
