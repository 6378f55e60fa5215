import { EventEmitter, getEventListeners } from 'node:events';
import { Session } from 'node:inspector/promises';
import { Socket } from 'node:net';
import { getHeapSpaceStatistics } from 'node:v8';

/** What a process holds after a full garbage collection. */
export interface Holdings {
  /** Objects and buffers, without compiled code. */
  readonly bytes: number;
  readonly abortSignals: number;
  readonly abortListeners: number;
  /** A signal's records of those that `AbortSignal.any()` has derived from it. They are too small to show in `bytes`. */
  readonly derivedSignals: number;
  /** Open or closed. */
  readonly sockets: number;
  readonly emitterListeners: number;
  /** Whatever keeps the process alive, such as timers and open sockets. */
  readonly handles: number;
}

/** A query takes long and has one prototype, so the counted classes get a common one. */
const counted = {};
for (const { prototype } of [EventTarget, EventEmitter]) Object.setPrototypeOf(prototype, counted);
/** The inspector reaches this program's values only through the global object. */
const exchange: { counted: object; live: object[] } = { counted, live: [] };
Object.assign(globalThis, { memoryProbe: exchange });
const session = new Session();
session.connect();

export async function measureHoldings(): Promise<Holdings> {
  const live = await findLiveObjects();
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !/code|trusted/.test(space_name));
  const bytes = sum(spaces.map(({ space_used_size }) => space_used_size)) + process.memoryUsage().arrayBuffers;
  const signals = live.filter((one) => one instanceof AbortSignal);
  return {
    bytes,
    abortSignals: signals.length,
    abortListeners: sum(signals.map((signal) => getEventListeners(signal, 'abort').length)),
    derivedSignals: sum(signals.map(countDerived)),
    sockets: live.filter((one) => one instanceof Socket).length,
    emitterListeners: sum(live.filter((one) => one instanceof EventEmitter).map(countListeners)),
    handles: process.getActiveResourcesInfo().length,
  };
}

/** Collects all garbage, and returns the remaining instances of the counted classes. */
async function findLiveObjects(): Promise<object[]> {
  const objectGroup = 'probe';
  const { result } = await session.post('Runtime.evaluate', { expression: 'memoryProbe.counted', objectGroup });
  const found: unknown = await session.post('Runtime.queryObjects', {
    prototypeObjectId: result.objectId,
    objectGroup,
  });
  await session.post('Runtime.callFunctionOn', {
    objectId: Object(found).objects.objectId,
    functionDeclaration: 'function () { memoryProbe.live = this; }',
  });
  await session.post('Runtime.releaseObjectGroup', { objectGroup });
  return exchange.live.splice(0);
}

/** Node has no public way to read these records. */
function countDerived(signal: AbortSignal): number {
  const key = Object.getOwnPropertySymbols(signal).find(({ description }) => description === 'kDependantSignals');
  return (key && Reflect.get(signal, key)?.size) ?? 0;
}

function countListeners(emitter: EventEmitter): number {
  // The prototypes of subclasses are among the instances, and their own methods would fail.
  const { eventNames, listenerCount } = EventEmitter.prototype;
  return sum(eventNames.call(emitter).map((name) => listenerCount.call(emitter, name)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
