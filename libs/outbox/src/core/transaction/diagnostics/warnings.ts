/** The application's function that a call runs. */
export interface WatchedCall {
  /** A method with `@EmitsEvent`, a listener or inbox handler, or a callback of `outbox.transaction()`. */
  readonly kind: 'method' | 'handler' | 'transaction';
  readonly name: string;
  /** Identifies the method, because two classes can have the same name. */
  readonly method?: object;
  /** The callback of `outbox.transaction()`. It is a new function for each call, so its text identifies it. */
  readonly callback?: object;
  /** The class of the event that the decorator declares. */
  readonly event?: string;
  /** The decorator has no mapping, so the method's result is the payload. */
  readonly storesResult?: boolean;
}

/** A method of OutboxService that removes stored events. */
export type Removal = 'cancel' | 'erase';

/** A write that does not belong to the transaction of the call that made it. */
export interface SeparateWrite {
  readonly table: string;
  /**
   * A connection of the call's DataSource: in a transaction that began during the call, in an earlier one, or in none.
   * Otherwise a copy with its own driver, or another DataSource.
   */
  readonly through: 'transaction' | "caller's transaction" | 'connection' | 'copy' | 'other DataSource';
}

const ROUTES: Readonly<Record<SeparateWrite['through'], string>> = {
  transaction: 'in the transaction of another query runner',
  "caller's transaction": "in its caller's transaction, which it has not joined",
  connection: 'on another query runner',
  copy: 'through a copy of the DataSource that has its own driver',
  'other DataSource': "in another DataSource, and nothing in the outbox's",
};

export function separateWriteWarning(call: WatchedCall, emitted: string | undefined, write: SeparateWrite): string {
  const event = call.event ?? emitted;
  const harm = call.kind === 'handler' ? harmToHandler(write) : `This write and ${event} do not commit together`;
  return `${call.name} wrote to ${write.table} ${ROUTES[write.through]}. ${harm}. ${adviceOn(write, call, event)}. If the write is meant to be independent, run it in outsideTransaction(() => …).`;
}

function harmToHandler({ through }: SeparateWrite): string {
  return through === "caller's transaction"
    ? 'If the caller rolls back, this write is lost, and the event still counts as processed'
    : 'A retry can repeat this write';
}

function adviceOn({ through }: SeparateWrite, { kind }: WatchedCall, event: string | undefined): string {
  if (through === 'copy') {
    return "Set the tenant in the transaction, and use the original DataSource: await dataSource.query('select set_config($1, $2, true)', [setting, tenant])";
  }
  if (through === 'other DataSource') {
    const use = kind === 'method' ? `@EmitsEvent(${event}, map, { dataSource: token })` : '@InjectOutbox(token)';
    return `Give that DataSource an outbox with OutboxModule.forRoot({ dataSource: token, … }), and use it: ${use}`;
  }
  if (through === "caller's transaction") return adviceToJoin(kind, emitWith(event));
  // Moving the event to the runner would separate it from the writes of repositories, in another branch or in a caller.
  return 'Replace the query runner with a transaction that joins this one: await dataSource.transaction(async (manager) => { … })';
}

function emitWith(event: string | undefined): string {
  return `emit with it: await outbox.emit(manager, createEvent(${event}, { … }))`;
}

function adviceToJoin(kind: WatchedCall['kind'], useOfManager: string): string {
  if (kind === 'handler') {
    return "Write through the handler's own manager, which @InboxTransaction() provides, or open the caller's transaction with outbox.transaction(), which the handler joins. If @Transactional has opened it, set currentManager in InboxModule";
  }
  return kind === 'method'
    ? "Pass the manager of the caller's transaction as an argument of the method, which then joins that transaction"
    : `Remove outbox.transaction(), make all of its writes through the manager of the caller's transaction, and ${useOfManager}`;
}

/** For a call that has opened a transaction of its own inside `dataSource.transaction()`. */
export function separateTransactionWarning(call: WatchedCall, emitted: string): string {
  const event = call.event ?? emitted;
  return `${call.name} emitted ${event} in a transaction of its own, although its caller has one open. The event stays if the caller rolls back. ${adviceToJoin(call.kind, emitWith(event))}.${adviceOnOption(call)} If the event is meant to be independent, make the call in outsideTransaction(() => …).`;
}

/** Like `separateTransactionWarning`, for a call that has removed events instead. */
export function separateRemovalWarning(call: WatchedCall, method: Removal): string {
  const advice = adviceToJoin(call.kind, `${method} with it: await outbox.${method}(manager, { … })`);
  return `${call.name} called ${method}() in a transaction of its own, although its caller has one open. The events are not restored if the caller rolls back. ${advice}.${adviceOnOption(call)} If that is intended, make the call in outsideTransaction(() => …).`;
}

/** A decorated method joins its caller's transaction unless `currentManager` is set already. */
function adviceOnOption({ kind }: WatchedCall): string {
  return kind === 'method'
    ? ''
    : ' If @Transactional has opened that transaction, you can instead set "currentManager" in OutboxModule.';
}

export function observableWarning(call: WatchedCall): string {
  const recorded = call.kind === 'handler' ? 'the event counts as processed' : 'its events are stored';
  return `${call.name} returned an Observable, for which its transaction does not wait. If the Observable fails, ${recorded} without its writes. Wait for it instead: return lastValueFrom(observable).`;
}

export function entityWarning({ name }: WatchedCall, event: string, fields: readonly string[]): string {
  return `${name} returns an entity, and its @EmitsEvent has no mapping. The event log therefore stores these fields: ${fields.join(', ')}. Choose the fields of the event: @EmitsEvent(${event}, (entity) => ({ ${fields.includes('id') ? 'id: entity.id' : '…'} })).`;
}
