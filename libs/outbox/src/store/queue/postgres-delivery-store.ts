import type { Completion } from '../../config/index.js';
import type { SqlClient, SqlSteps, Statement, Step, StepResult } from '../db/sql-client.js';
import type { OutboxNames } from '../table-names.js';
import { type ClaimFacts, factsOf, toAnswer } from './claim-answer.js';
import { claimDeliveriesSql } from './claim-deliveries.sql.js';
import type { Claim, ClaimAnswer, DeliveryStore, Finalization } from './delivery-store.js';
import type { ClaimOutcomes, DispatchStore, Finalized, Refund, WindowRequest } from './dispatch-store.js';
import { finalizeDeliveredSql } from './finalize-delivered.sql.js';
import { finalizeUndeliveredSql } from './finalize-undelivered.sql.js';
import { NarrowClaims } from './narrow-claims.js';
import { findUntriedSql, refundAttemptsSql } from './outage.sql.js';
import { prepareDestinationSql } from './prepare-destination.sql.js';
import { refundFollowersSql } from './refund-followers.sql.js';
import { renewLeasesSql } from './renew-leases.sql.js';
import { setAsideSql } from './set-aside.sql.js';
import { shareLanesSql } from './share-lanes.sql.js';
import { unblockKeysSql } from './unblock-keys.sql.js';

/** Waiting deliveries come in runs, so this many are examined for each one that a claim met. */
const EXAMINED_PER_BLOCKED = 32;
const MOST_EXAMINED = 2000;
/** Enough to share the lanes, set deliveries aside and claim. The caller's lease deadline runs from the first try. */
const CLAIM_TRIES = 3;

export class PostgresDeliveryStore implements DeliveryStore, DispatchStore {
  private readonly claiming: Statement;
  private readonly claimingNarrow: Statement;
  private readonly claimingUnordered: Statement;
  private readonly renewing: Statement;
  private readonly sharingLanes: Statement;
  private readonly settingAside: Statement;
  private readonly delivered: Statement;
  private readonly undelivered: Statement;
  /** By destination: what was in the way of the last claim. The next claim clears it first. */
  private readonly obstacles = new Map<string, ClaimFacts>();
  /** Destinations that have had ordered deliveries. The others use a cheaper claim. */
  private readonly withOrder = new Set<string>();
  private readonly narrowing = new Map<string, NarrowClaims>();

  constructor(
    private readonly client: SqlClient & SqlSteps,
    private readonly names: OutboxNames,
    completion: Completion,
  ) {
    this.claiming = { name: 'outbox-claim', text: claimDeliveriesSql(names) };
    this.claimingNarrow = { name: 'outbox-claim-narrow', text: claimDeliveriesSql(names, 'narrow') };
    this.claimingUnordered = { name: 'outbox-claim-unordered', text: claimDeliveriesSql(names, 'unordered') };
    this.renewing = { name: 'outbox-renew', text: renewLeasesSql(names) };
    this.sharingLanes = { name: 'outbox-share-lanes', text: shareLanesSql(names) };
    this.settingAside = { name: 'outbox-set-aside', text: setAsideSql(names) };
    this.delivered = { name: 'outbox-delivered', text: finalizeDeliveredSql(names, completion) };
    this.undelivered = { name: 'outbox-undelivered', text: finalizeUndeliveredSql(names) };
  }

  async prepare(destination: string): Promise<void> {
    await this.client.query(prepareDestinationSql(this.names), [destination]);
  }

  async claim(request: WindowRequest): Promise<ClaimAnswer> {
    for (let tries = 1; ; tries += 1) {
      const { answer } = await this.claimAfter([], request);
      if (answer.kind !== 'contended' || tries === CLAIM_TRIES) return answer;
    }
  }

  async renew(claim: Claim, ids: readonly string[], leaseMs: number): Promise<number> {
    const steps: Step[] = [
      { statement: this.renewing, values: [claim.token, bigints(ids), leaseMs, claim.destination] },
    ];
    if (claim.deliveries.some(({ orderingKey }) => orderingKey !== undefined)) {
      steps.unshift({ statement: this.sharingLanes, values: [claim.destination, leaseMs] });
    }
    return (await this.client.execute(steps)).at(-1)?.count ?? 0;
  }

  async finalize(claim: Claim, outcomes: Finalization): Promise<number> {
    return (await this.finalizeMany([{ claim, outcomes }], undefined)).missed[0] ?? 0;
  }

  async finalizeAndClaim(
    claim: Claim,
    outcomes: Finalization,
    request: WindowRequest,
  ): Promise<{ missed: number; answer: ClaimAnswer }> {
    const { missed, answer = { kind: 'contended' } } = await this.finalizeMany([{ claim, outcomes }], request);
    return { missed: missed[0] ?? 0, answer };
  }

  async finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized> {
    const planned = groups.map((group) => ({ ...group, steps: this.finalizeSteps(group) }));
    const writes = planned.flatMap(({ steps }) => steps);
    const { results, answer } =
      request === undefined
        ? { results: await this.client.execute(writes), answer: undefined }
        : await this.claimAfter(writes, request);
    const changedBy = (step: Step): number => {
      const result = results[writes.indexOf(step)];
      return Number((step.statement === this.delivered ? result?.count : result?.rows[0]?.[0]) ?? 0);
    };
    const missed = planned.map(({ outcomes: { delivered, rescheduled, dead, released }, steps }) =>
      steps.reduce(
        (left, step) => left - changedBy(step),
        delivered.length + rescheduled.length + dead.length + released.length,
      ),
    );
    return { missed, answer };
  }

  async unblock(ids: readonly string[]): Promise<void> {
    await this.client.query(unblockKeysSql(this.names), [ids]);
  }

  async refund({ id, token, attempts }: Refund): Promise<void> {
    await this.client.query(refundAttemptsSql(this.names), [id, token, attempts]);
  }

  async refundFollowers(destination: string, keys: readonly string[]): Promise<void> {
    const statement = { name: 'outbox-refund-followers', text: refundFollowersSql(this.names) };
    await this.client.execute([{ statement, values: [destination, bigints(keys)] }]);
  }

  async findUntried(destination: string, position: number): Promise<number | undefined> {
    const statement = { name: 'outbox-find-untried', text: findUntriedSql(this.names) };
    const [result] = await this.client.execute([{ statement, values: [destination, position] }]);
    const fromUs = result?.rows[0]?.[0];
    return fromUs == null ? undefined : Number(fromUs);
  }

  /** The results start with those of `writes`. */
  private async claimAfter(
    writes: readonly Step[],
    request: WindowRequest,
  ): Promise<{ results: readonly StepResult[]; answer: ClaimAnswer }> {
    const { destination, leaseMs } = request;
    const { needsLanes, blocked } = this.obstacles.get(destination) ?? {};
    this.obstacles.delete(destination);
    const steps = [...writes];
    if (needsLanes) steps.unshift({ statement: this.sharingLanes, values: [destination, leaseMs] });
    if (blocked) {
      const examined = Math.min(MOST_EXAMINED, blocked.keys.length * EXAMINED_PER_BLOCKED);
      const values = [destination, blocked.fromUs, examined, bigints(blocked.keys)];
      steps.push({ statement: this.settingAside, values });
    }
    const claim = this.claimStep(request, { isAlone: writes.length === 0 });
    const results = await this.client.execute([...steps, claim]);
    const rows = results.at(-1)?.rows ?? [];
    const facts = factsOf(rows);
    if (facts.needsLanes) this.withOrder.add(destination);
    if (facts.needsLanes || facts.blocked) this.obstacles.set(destination, facts);
    const madeProgress = !blocked || results.at(-2)?.count !== 0;
    const answer = toAnswer(destination, rows, facts, { madeProgress });
    if (claim.statement === this.claimingNarrow) this.narrowingOf(destination).noteNarrow(answer);
    else this.narrowingOf(destination).noteOrdinary(request, facts);
    return { results: results.slice(needsLanes ? 1 : 0), answer };
  }

  private claimStep(request: WindowRequest, commit: { readonly isAlone: boolean }): Step {
    const maxChains = this.narrowingOf(request.destination).chainsFor(request);
    if (maxChains !== undefined) {
      return { statement: this.claimingNarrow, values: claimValues({ ...request, maxChains }, commit) };
    }
    const statement = this.withOrder.has(request.destination) ? this.claiming : this.claimingUnordered;
    return { statement, values: claimValues(request, commit) };
  }

  private narrowingOf(destination: string): NarrowClaims {
    const narrowing = this.narrowing.get(destination) ?? new NarrowClaims();
    this.narrowing.set(destination, narrowing);
    return narrowing;
  }

  private finalizeSteps({ claim: { token }, outcomes }: ClaimOutcomes): Step[] {
    const { delivered, rescheduled, dead, released } = outcomes;
    const steps: Step[] = [];
    if (delivered.length > 0) steps.push({ statement: this.delivered, values: [token, bigints(delivered)] });
    if (rescheduled.length + dead.length + released.length > 0) {
      const values = [
        token,
        rescheduled.map((one) => one.id),
        rescheduled.map((one) => one.delayMs),
        rescheduled.map((one) => (one.refundAttempt ? 1 : 0)),
        rescheduled.map((one) => one.error),
        dead.map((one) => one.id),
        dead.map((one) => one.error),
        dead.map((one) => one.blocksKey),
        bigints(released),
      ];
      steps.push({ statement: this.undelivered, values });
    }
    return steps;
  }
}

function claimValues(request: WindowRequest, { isAlone }: { readonly isAlone: boolean }): unknown[] {
  const { destination, owner, leaseMs, batchSize, maxAttempts, batchBytes, fromUs, rate } = request;
  const window = [request.maxChains, request.maxFollowers, request.mayIsolate, rate?.spacingMs, rate?.burstMs];
  return [destination, owner, leaseMs, batchSize, maxAttempts, batchBytes, fromUs, isAlone, ...window];
}

/** An array of numbers as PostgreSQL reads it; node-postgres would quote and escape each of them. */
function bigints(ids: readonly string[]): string {
  return `{${ids.join(',')}}`;
}
