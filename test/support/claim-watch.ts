import { setTimeout as wait } from 'node:timers/promises';
import { vi } from 'vitest';
import { DispatcherPool } from '../../libs/outbox/src/core/database/dispatcher-pool.js';
import type { StepResult } from '../../libs/outbox/src/core/database/sql.js';
import { isDelivery } from '../../libs/outbox/src/core/dispatch/store/claim-rows.js';
import { gapMs } from '../../libs/outbox/src/core/dispatch/wake-up/wake-up.js';
import { eventually } from './eventually.js';

export interface ClaimWatch {
  /** How often the dispatchers of this process have looked for work so far. */
  readonly claims: number;
  /** How many of these looks name a table, quoted and with its schema. */
  claimsNaming(table: string): number;
  /** How often they have polled for destinations with queued events. */
  readonly polls: number;
  /** Resolves when they have looked more often than `known`. */
  moreThan(known: number): Promise<void>;
  /** Resolves when everything that was claimed is finalized. */
  quiet(): Promise<void>;
  stop(): void;
}

interface Sent {
  /** Of the claim; undefined when there was none among the steps. */
  readonly text: string | undefined;
  /** Tokens of the claims that it finalizes. */
  readonly finalizes: readonly unknown[];
  /** Deliveries claimed; undefined until PostgreSQL responds. */
  readonly found: number | undefined;
}

/** Sees every claim and every finalize that the dispatchers of this process send. */
export function watchClaims(): ClaimWatch {
  const execute = vi.spyOn(DispatcherPool.prototype, 'execute');

  const sent = (): Sent[] =>
    execute.mock.calls.map(([steps], index) => {
      const claiming = steps.findIndex(({ statement }) => statement.name.startsWith('outbox-claim'));
      const answer = execute.mock.settledResults[index];
      const results: readonly StepResult[] | undefined = answer?.type === 'fulfilled' ? answer.value : undefined;
      return {
        text: steps[claiming]?.statement.text,
        finalizes: steps
          .filter(({ statement }) => /^outbox-(un)?delivered$/.test(statement.name))
          .map(({ values }) => values[0]),
        found: answer?.type === 'rejected' ? 0 : results && (results[claiming]?.rows ?? []).filter(isDelivery).length,
      };
    });
  const claims = (): Sent[] => sent().filter(({ text }) => text !== undefined);

  return {
    get claims() {
      return claims().length;
    },
    get polls() {
      return execute.mock.calls.filter(([steps]) => steps[0]?.statement.name === 'outbox-find-busy').length;
    },
    claimsNaming: (table) => claims().filter(({ text }) => text?.includes(table)).length,
    moreThan: (known) =>
      eventually(() => {
        if (claims().length <= known) throw new Error(`no claim after ${known}`);
      }),
    quiet: () =>
      eventually(async () => {
        // Timers fire in order, so the poll that follows each wake-up has been sent after this one.
        await wait(gapMs(Number.POSITIVE_INFINITY) + 1);
        const all = sent();
        const fruitful = claims().filter(({ found }) => found !== 0).length;
        const finalized = new Set(all.flatMap(({ finalizes }) => finalizes)).size;
        if (all.length === 0 || all.some(({ found }) => found === undefined) || fruitful !== finalized)
          throw new Error(`${claims().length} claims, ${fruitful} with deliveries, ${finalized} finalized`);
      }),
    stop: () => execute.mockRestore(),
  };
}
