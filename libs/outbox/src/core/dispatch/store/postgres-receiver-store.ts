import type { SqlSteps, Statement, Step } from '../../database/sql.js';
import { withAsciiFallback } from '../../database/sql-state.js';
import type { OutboxNames } from '../../database/table-names.js';
import type { FailureNote, FailureStreak, ReceiverState, ReceiverStore, TripRequest } from './receiver-store.js';
import * as sql from './receivers.sql.js';

type MakeSql = (names: OutboxNames, table: sql.ReceiverTable) => string;

export class PostgresReceiverStore implements ReceiverStore {
  private readonly statements = new Map<string, Statement>();

  constructor(
    private readonly client: SqlSteps,
    private readonly names: OutboxNames,
  ) {}

  async noteFailure(note: FailureNote): Promise<FailureStreak | undefined> {
    const { destination, error, deliveryId, isOwnFault = false } = note;
    const { kind, key: receiver, name } = note.receiver;
    const [json] = await withAsciiFallback((encode) => {
      const identity = { destination, receiver, kind, name: encode(name) };
      const failure = { error: error && encode(error), deliveryId, isOwnFault };
      return this.execute(
        ...(receiver === ''
          ? []
          : [this.step('add-receiver', sql.addReceiverSql, receiver, sql.ADD_RECEIVER.values(identity))]),
        this.step(
          'note-failure',
          sql.noteFailureSql,
          receiver,
          sql.NOTE_FAILURE.values({ ...note, receiver, ...failure }),
        ),
      );
    });
    return json === undefined ? undefined : JSON.parse(json);
  }

  async noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined> {
    const values = sql.OF_RECEIVER.values({ destination, receiver });
    const [json] = await this.execute(this.step('note-delivery', sql.noteDeliverySql, receiver, values));
    return json === undefined ? undefined : JSON.parse(json);
  }

  async clearOwnFault(destination: string, receiver: string): Promise<void> {
    const values = sql.OF_RECEIVER.values({ destination, receiver });
    await this.execute(this.step('clear-own-fault', sql.clearOwnFaultSql, receiver, values));
  }

  async read(destination: string, keys: readonly string[]): Promise<readonly ReceiverState[]> {
    const values = sql.READ_RECEIVERS.values({ destination, keys });
    const states = await this.execute(this.step('read-receivers', sql.readReceiversSql, '', values));
    return states.map((json) => JSON.parse(json));
  }

  async trip(request: TripRequest): Promise<number> {
    const { receiver = '', isRequested = false, deliveryId } = request;
    const [pauseMs = 0] = await withAsciiFallback((encode) => {
      const values = sql.TRIP_BREAKER.values({
        ...request,
        receiver,
        isRequested,
        deliveryId,
        error: encode(request.error),
      });
      return this.execute(this.step('trip', sql.tripBreakerSql, receiver, values));
    });
    return Number(pauseMs);
  }

  async close(destination: string, receiver = ''): Promise<void> {
    await this.execute(
      this.step('close', sql.closeBreakerSql, receiver, sql.OF_RECEIVER.values({ destination, receiver })),
    );
  }

  async takeProbe(destination: string, receiver: string, leaseMs: number): Promise<boolean> {
    const values = sql.TAKE_PROBE.values({ destination, receiver, leaseMs });
    return (await this.execute(this.step('take-probe', sql.takeProbeSql, receiver, values))).length > 0;
  }

  async giveProbeBack(destination: string, receiver = ''): Promise<void> {
    const values = sql.OF_RECEIVER.values({ destination, receiver });
    await this.execute(this.step('give-probe-back', sql.giveProbeBackSql, receiver, values));
  }

  /** Forgets some endpoints and hosts that have not failed for a day. */
  async prune(destinations: readonly string[]): Promise<void> {
    await this.execute(this.step('prune-receivers', sql.pruneReceiversSql, '', [destinations]));
  }

  private step(purpose: string, makeSql: MakeSql, receiver: string, values: readonly unknown[]): Step {
    const table = receiver === '' ? 'destination' : 'receiver';
    const name = `outbox-${purpose}-${table}`;
    const statement = this.statements.get(name) ?? { name, text: makeSql(this.names, table) };
    this.statements.set(name, statement);
    return { statement, values };
  }

  /** Returns the first column of the last step's rows. */
  private async execute(...steps: Step[]): Promise<string[]> {
    const results = await this.client.execute(steps);
    return results.at(-1)?.rows.flatMap(([value]) => value ?? []) ?? [];
  }
}
