import { setImmediate } from 'node:timers/promises';
import type { DataSource, EntityManager } from 'typeorm';

const TRANSACTIONS = 40;
/** The pool's timers and the running code may still refer to the latest transactions. */
const RECENT = 5;

/** Plain TypeORM code that keeps async contexts alive after their transactions have ended. */
export type RetentionScenario = 'timer chain' | 'long-lived timers';

/** The number of managers and query runners of ended transactions that garbage collection cannot free. */
export async function countRetained(dataSource: DataSource, scenario: RetentionScenario): Promise<number> {
  const transactions: WeakRef<object>[][] = [];
  const timers: NodeJS.Timeout[] = [];

  async function observe(manager: EntityManager): Promise<void> {
    transactions.push([new WeakRef(manager), new WeakRef(manager.queryRunner ?? manager)]);
    await manager.query('select 1');
  }

  function startTimer(): void {
    timers.push(setInterval(() => undefined, 3_600_000));
  }

  /** Each transaction starts the next one from a timer, so all run in the async context of their predecessors. */
  function continueChain(resolve: () => void, reject: (error: unknown) => void): void {
    const next = () => continueChain(resolve, reject);
    const link = async (manager: EntityManager): Promise<void> => {
      await observe(manager);
      if (transactions.length < TRANSACTIONS) {
        setTimeout(next, 5);
      } else {
        startTimer();
        resolve();
      }
    };
    previous = previous.then(() => dataSource.transaction(link)).catch(reject);
  }

  let previous = Promise.resolve();
  if (scenario === 'timer chain') {
    await new Promise<void>(continueChain);
    await previous;
  } else {
    while (transactions.length < TRANSACTIONS) {
      await dataSource.transaction((manager) => observe(manager).then(startTimer));
    }
  }

  await collectGarbage();
  const retained = transactions.slice(0, -RECENT).flatMap((refs) => refs.filter((ref) => ref.deref() !== undefined));
  for (const timer of timers) clearInterval(timer);
  return retained.length;
}

async function collectGarbage(): Promise<void> {
  if (globalThis.gc === undefined) throw new Error('Start Node with --expose-gc.');
  // A WeakRef keeps its target until the current job ends.
  for (let round = 0; round < 3; round += 1) {
    await setImmediate();
    globalThis.gc();
  }
}
