import type { Completion } from '../../config/module-options.js';
import {
  bigints,
  type SqlClient,
  type SqlSteps,
  type Statement,
  type Step,
  type StepResult,
} from '../../database/sql.js';
import { withAsciiFallback } from '../../database/sql-state.js';
import type { OutboxNames } from '../../database/table-names.js';
import { claimDeliveriesSql } from './claim-deliveries.sql.js';
import { type ClaimFacts, factsOf, toClaimResult } from './claim-rows.js';
import { claimValues } from './claim-steps.sql.js';
import {
  type Claim,
  type ClaimAnswer,
  type ClaimOutcomes,
  type DispatchStore,
  deliveryIdsOf,
  type EarlyRetries,
  type Finalized,
  type WaitingRetries,
  type WindowRequest,
} from './delivery-store.js';
import { findBusySql, prepareDestinationSql, refundRateSql } from './destinations.sql.js';
import * as earlySql from './early-retries.sql.js';
import * as finalizeSql from './finalize.sql.js';
import { MARK_ISOLATED, markIsolatedSql, RENEW_LEASES, renewLeasesSql } from './leases.sql.js';
import { NarrowClaims } from './narrow-claims.js';
import { SET_ASIDE, setAsideSql } from './set-aside.sql.js';
import * as waitingSql from './waiting-deliveries.sql.js';

/** setAsideSql examines this many rows per blocked delivery that a claim saw, because more usually follow. */
const EXAMINED_PER_BLOCKED = 32;
const MOST_EXAMINED = 2000;
/** Enough to change the variant, set deliveries aside and claim. The caller's lease deadline runs from the first try. */
const CLAIM_TRIES = 3;

function statementsOf(names: OutboxNames, completion: Completion) {
  const statement = (name: string, text: string): Statement => ({ name: `outbox-${name}`, text });
  return {
    claim: statement('claim', claimDeliveriesSql(names)),
    claimNarrow: statement('claim-narrow', claimDeliveriesSql(names, 'narrow')),
    claimUnordered: statement('claim-unordered', claimDeliveriesSql(names, 'unordered')),
    prepare: statement('prepare', prepareDestinationSql(names)),
    renew: statement('renew', renewLeasesSql(names)),
    setAside: statement('set-aside', setAsideSql(names)),
    delivered: statement('delivered', finalizeSql.finalizeDeliveredSql(names, completion)),
    undelivered: statement('undelivered', finalizeSql.finalizeUndeliveredSql(names)),
    findDeadLettered: statement('find-dead-lettered', finalizeSql.findDeadLetteredSql(names)),
    refundFollowers: statement('refund-followers', finalizeSql.refundFollowersSql(names)),
    findUntried: statement('find-untried', waitingSql.findUntriedSql(names)),
    retryEarly: statement('retry-early', earlySql.retryEarlySql(names)),
    countWaitingRetries: statement('count-waiting-retries', earlySql.countWaitingRetriesSql(names)),
    refundRate: statement('refund-rate', refundRateSql(names)),
    findBusy: statement('find-busy', findBusySql(names)),
    repairWaiting: statement('repair-waiting', waitingSql.repairWaitingSql(names)),
    unorder: statement('unorder', waitingSql.unorderSql(names)),
    resumeChosen: statement('resume-chosen', waitingSql.resumeChosenSql(names)),
    resumeAll: statement('resume-all', waitingSql.resumeAllSql(names)),
  };
}

export class PostgresDeliveryStore implements DispatchStore {
  private readonly sql: ReturnType<typeof statementsOf>;
  /** By destination: the waiting deliveries that blocked the last claim, for the next to set aside. */
  private readonly obstacles = new Map<string, ClaimFacts['blocked']>();
  /** Destinations that have had ordered deliveries. The others use a cheaper claim. */
  private readonly withOrder = new Set<string>();
  /** Destinations that this store has prepared, and those of them whose row has since been deleted by another tool. */
  private readonly prepared = new Set<string>();
  private readonly deleted = new Set<string>();
  private readonly narrowing = new Map<string, NarrowClaims>();

  constructor(
    private readonly client: SqlClient & SqlSteps,
    private readonly names: OutboxNames,
    completion: Completion,
  ) {
    this.sql = statementsOf(names, completion);
  }

  async prepare(destination: string): Promise<void> {
    await this.client.query(this.sql.prepare.text, [destination]);
    await this.checkFinalize();
    this.prepared.add(destination);
  }

  async claim(request: WindowRequest): Promise<ClaimAnswer> {
    for (let tries = 1; ; tries += 1) {
      const { answer } = await this.claimAfter([], request);
      if (answer.kind !== 'contended' || tries === CLAIM_TRIES) return answer;
    }
  }

  async renewHeld({ token }: Claim, ids: readonly string[], leaseMs: number): Promise<readonly string[]> {
    const values = RENEW_LEASES.values({ token, ids: bigints(ids), leaseMs });
    const [result] = await this.client.execute([{ statement: this.sql.renew, values }]);
    return result?.rows.flatMap(([id]) => id ?? []) ?? [];
  }

  finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized> {
    return withAsciiFallback(async (encode) => {
      const stepsOfGroups = groups.map((group) => this.undeliveredSteps(group, encode));
      const deliveredStep = this.deliveredStep(groups);
      const writes = [deliveredStep ?? [], ...stepsOfGroups].flat();
      const { results, answer } =
        request === undefined
          ? { results: await this.client.execute(writes), answer: undefined }
          : await this.claimAfter(writes, request);
      const rowsOf = (step: Step | undefined) => (step && results[writes.indexOf(step)]?.rows) ?? [];
      const missed = groups.map(({ claim, outcomes }, index) => {
        const delivered = rowsOf(deliveredStep).filter(([, token]) => token === claim.token);
        const stored = new Set([...delivered, ...(stepsOfGroups[index]?.flatMap(rowsOf) ?? [])].map(([id]) => id));
        return deliveryIdsOf(outcomes).filter((id) => !stored.has(id));
      });
      return { missed, answer };
    });
  }

  async unblock(ids: readonly string[]): Promise<void> {
    await this.client.query(finalizeSql.unblockKeysSql(this.names), [ids]);
  }

  async refundFollowers(destination: string, keys: readonly string[]): Promise<void> {
    const values = finalizeSql.REFUND_FOLLOWERS.values({ destination, keys: bigints(keys) });
    await this.client.execute([{ statement: this.sql.refundFollowers, values }]);
  }

  async retryEarly(request: EarlyRetries): Promise<string | undefined> {
    const { attemptTimesMs, dueAtMs } = request;
    const values = earlySql.RETRY_EARLY.values({ ...request, dueAtMs, attemptTimesMs: `{${attemptTimesMs}}` });
    const [result] = await this.client.execute([{ statement: this.sql.retryEarly, values }]);
    return result?.rows[0]?.[0] ?? undefined;
  }

  async countWaitingRetries(destination: string, attemptTimesMs: readonly number[]): Promise<WaitingRetries> {
    const values = earlySql.COUNT_WAITING_RETRIES.values({ destination, attemptTimesMs: `{${attemptTimesMs}}` });
    const [result] = await this.client.execute([{ statement: this.sql.countWaitingRetries, values }]);
    return JSON.parse(String(result?.rows[0]?.[0]));
  }

  async markIsolated({ token }: Claim, id: string): Promise<void> {
    await this.client.query(markIsolatedSql(this.names), MARK_ISOLATED.values({ token, id }));
  }

  async refundRate(destination: string, ms: number): Promise<void> {
    await this.client.execute([{ statement: this.sql.refundRate, values: [destination, ms] }]);
  }

  async findUntried(destination: string): Promise<number | undefined> {
    const [result] = await this.client.execute([{ statement: this.sql.findUntried, values: [destination] }]);
    const fromUs = result?.rows[0]?.[0];
    return fromUs == null ? undefined : Number(fromUs);
  }

  async sweep(destination: string, perReceiver: number, { isUnordered = false } = {}): Promise<boolean> {
    const unorder = isUnordered ? [{ statement: this.sql.unorder, values: [destination] }] : [];
    const results = await this.client.execute([
      ...unorder,
      // Another tool may have emptied the tables.
      { statement: this.sql.prepare, values: [destination] },
      { statement: this.sql.repairWaiting, values: [destination] },
      { statement: this.sql.resumeAll, values: waitingSql.RESUME_ALL.values({ destination, perReceiver }) },
    ]);
    const hasOrdered = isUnordered && results[0]?.rows.length === waitingSql.UNORDERED_PER_PASS;
    return hasOrdered || results.at(-1)?.rows[0]?.[0] === 't';
  }

  /** Returns those of the destinations that have a pending delivery, whether it is due or not. */
  async findBusy(destinations: readonly string[]): Promise<ReadonlySet<string>> {
    const [result] = await this.client.execute([{ statement: this.sql.findBusy, values: [destinations] }]);
    return new Set(result?.rows.flatMap(([destination]) => destination ?? []));
  }

  /** Rejects if a missing column or privilege prevents recording deliveries, which would resend every event forever. */
  private async checkFinalize(): Promise<void> {
    const values = finalizeSql.FINALIZE_DELIVERED.values({ tokens: bigints([]), ids: bigints([]) });
    await this.client.query(`explain ${this.sql.delivered.text}`, values);
  }

  /**
   * One transaction: prepare the destination again, write the outcomes, resume postponed deliveries,
   * set blocked ones aside, and claim. All steps but the claim are optional. `results` starts at `writes`.
   */
  private async claimAfter(
    writes: readonly Step[],
    request: WindowRequest,
  ): Promise<{ results: readonly StepResult[]; answer: ClaimAnswer }> {
    const { destination, resumes } = request;
    const blocked = this.obstacles.get(destination);
    this.obstacles.delete(destination);
    const preparesAgain = this.deleted.delete(destination);
    const first: Step[] = preparesAgain ? [{ statement: this.sql.prepare, values: [destination] }] : [];
    const steps = [...first, ...writes];
    if (resumes?.length) {
      const values = waitingSql.RESUME_CHOSEN.values({ destination, resumes: JSON.stringify(resumes) });
      steps.push({ statement: this.sql.resumeChosen, values });
    }
    if (blocked) {
      const { fromUs, keys } = blocked;
      const mostExamined = Math.min(MOST_EXAMINED, keys.length * EXAMINED_PER_BLOCKED);
      const values = SET_ASIDE.values({ destination, fromUs, mostExamined, blockedKeys: bigints(keys) });
      steps.push({ statement: this.sql.setAside, values });
    }
    const claim = this.claimStep(request, { isAlone: writes.length === 0 });
    const results = await this.client.execute([...steps, claim]);
    const rows = results.at(-1)?.rows ?? [];
    const [hasChanged, mayOvertake, areLeased] =
      (blocked && results.at(-2)?.rows[0]?.map((text) => text === 't')) ?? [];
    // The other aggregates have been moved ahead of the waiting deliveries, so these hide nothing from a claim. Repeating
    // it could only find their own heads. Those are in flight, or lie before `fromUs` and are left to the next full scan.
    const isRepeatUseless = mayOvertake && (areLeased || request.fromUs !== undefined);
    const facts = isRepeatUseless ? { ...factsOf(rows), blocked: null } : factsOf(rows);
    if (facts.token === undefined && this.prepared.has(destination) && !preparesAgain) {
      this.deleted.add(destination);
      return { results: results.slice(first.length), answer: { kind: 'contended', madeProgress: true } };
    }
    if (facts.needsOrder) this.withOrder.add(destination);
    if (facts.blocked) this.obstacles.set(destination, facts.blocked);
    const answer = toClaimResult(destination, rows, facts, { madeProgress: hasChanged ?? true });
    if (claim.statement === this.sql.claimNarrow) this.narrowingOf(destination).noteNarrow(answer);
    else this.narrowingOf(destination).noteOrdinary(request, facts);
    return { results: results.slice(first.length), answer };
  }

  private claimStep(request: WindowRequest, commit: { readonly isAlone: boolean }): Step {
    const maxChains = this.narrowingOf(request.destination).chainsFor(request);
    if (maxChains !== undefined) {
      return { statement: this.sql.claimNarrow, values: claimValues({ ...request, maxChains }, commit) };
    }
    const statement = this.withOrder.has(request.destination) ? this.sql.claim : this.sql.claimUnordered;
    return { statement, values: claimValues(request, commit) };
  }

  private narrowingOf(destination: string): NarrowClaims {
    const narrowing = this.narrowing.get(destination) ?? new NarrowClaims();
    this.narrowing.set(destination, narrowing);
    return narrowing;
  }

  private deliveredStep(groups: readonly ClaimOutcomes[]): Step | undefined {
    const ids = groups.flatMap(({ outcomes }) => outcomes.delivered);
    if (ids.length === 0) return undefined;
    const tokens = groups.flatMap(({ claim, outcomes }) => outcomes.delivered.map(() => claim.token));
    const values = finalizeSql.FINALIZE_DELIVERED.values({ tokens: bigints(tokens), ids: bigints(ids) });
    return { statement: this.sql.delivered, values };
  }

  private undeliveredSteps(
    { claim: { token }, outcomes, isRepeated }: ClaimOutcomes,
    encode: (text: string) => string,
  ): Step[] {
    const { rescheduled, dead, released } = outcomes;
    const steps: Step[] = [];
    const toJson = (list: readonly object[]): string =>
      JSON.stringify(list, (_, value) => (typeof value === 'string' ? encode(value) : value));
    if (rescheduled.length + dead.length + released.length > 0) {
      const values = finalizeSql.FINALIZE_UNDELIVERED.values({
        token,
        rescheduledIds: bigints(rescheduled.map(({ id }) => id)),
        rescheduled: toJson(rescheduled),
        deadIds: bigints(dead.map(({ id }) => id)),
        dead: toJson(dead),
        releasedIds: bigints(released),
      });
      steps.push({ statement: this.sql.undelivered, values });
    }
    if (isRepeated && dead.length > 0) {
      const values = finalizeSql.FIND_DEAD_LETTERED.values({ token, dead: toJson(dead) });
      steps.push({ statement: this.sql.findDeadLettered, values });
    }
    return steps;
  }
}
