import type { Attributes } from '@opentelemetry/api';
import { libraryMeter } from './scope.js';

/** What is observed of the reading of the WAL. */
export interface RelayFigures {
  readonly isRead: boolean;
  /** Undefined when that is not known, as without a slot. */
  readonly unreadBytes: number | undefined;
  readonly retainedBytes: number | undefined;
}

/** Reads the relay whenever metrics are collected; undefined, while events are polled, reports nothing. @returns ends the observation. */
export function observeRelay(base: Attributes, read: () => Promise<RelayFigures | undefined>): () => void {
  const meter = libraryMeter();
  const reader = meter.createObservableGauge('outbox.relay.reader', {
    unit: '{reader}',
    description: '1 if a WAL reader is active, otherwise 0.',
  });
  const unread = meter.createObservableGauge('outbox.relay.unread', {
    unit: 'By',
    description: "WAL written since the reader's position.",
  });
  const retained = meter.createObservableGauge('outbox.relay.retained', {
    unit: 'By',
    description: 'WAL that the server retains for the reader.',
  });
  const observe: Parameters<typeof meter.addBatchObservableCallback>[0] = async (result) => {
    const figures = await read();
    if (figures === undefined) return;
    const { isRead, unreadBytes, retainedBytes } = figures;
    result.observe(reader, isRead ? 1 : 0, base);
    if (unreadBytes !== undefined) result.observe(unread, unreadBytes, base);
    if (retainedBytes !== undefined) result.observe(retained, retainedBytes, base);
  };
  meter.addBatchObservableCallback(observe, [reader, unread, retained]);
  return () => meter.removeBatchObservableCallback(observe, [reader, unread, retained]);
}
