import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { FaultyTransport } from 'nestjs-transactional-outbox/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Transport } from '../../libs/outbox/src/core/transport/transport.js';
import { sampleEvent, sampleSteps } from '../../libs/outbox/src/testing/transport-contract/assertions.js';

const idsOf = (memory: MemoryTransport): string[] => memory.received.map(({ envelope }) => envelope.id);
const idOf = (event: { envelope: { id: string } }): string => event.envelope.id;

describe('FaultyTransport', () => {
  let faulty: FaultyTransport<MemoryTransport>;
  const calm = new AbortController().signal;
  const publish = async (...events: ReturnType<typeof sampleEvent>[]) => faulty.publish(events, calm);
  const kinds = async (...events: ReturnType<typeof sampleEvent>[]) =>
    (await publish(...events)).map(({ kind }) => kind);
  beforeEach(() => {
    faulty = new FaultyTransport(new MemoryTransport());
  });

  it.each([
    { kind: 'retry', error: 'no' },
    { kind: 'defer', reason: 'later', delayMs: 5 },
    { kind: 'dead', error: 'never' },
    { kind: 'unreachable', error: 'refused' },
  ] as const)(
    'returns $kind for the next events without forwarding them, and forwards them afterwards',
    async (outcome) => {
      const [first, second, third] = [sampleEvent(), sampleEvent(), sampleEvent()];
      faulty.answerNext(2, outcome);
      expect(await publish(first, second, third)).toEqual([outcome, outcome, { kind: 'delivered' }]);
      expect(idsOf(faulty.inner)).toEqual([idOf(third)]);
      expect(faulty.faultsLeft).toBe(0);
      expect(await kinds(first)).toEqual(['delivered']);
    },
  );

  it.each([{ isNumbered: true }, { isNumbered: false }])(
    'holds back the events of an aggregate behind a failed one, without using up faults on them: %j',
    async (form) => {
      const [one, two, three] = sampleSteps(3, form);
      const other = sampleEvent();
      if (one === undefined || two === undefined || three === undefined) throw new Error('three steps');
      faulty.answerNext(1, { kind: 'retry', error: 'no' });
      faulty.loseAcknowledgements(1);
      expect(await kinds(one, two, three, other)).toEqual(['retry', 'held', 'held', 'retry']);
      expect(idsOf(faulty.inner)).toEqual([idOf(other)]);
    },
  );

  it('forwards an event and loses its acknowledgement, so that it arrives twice', async () => {
    const event = sampleEvent();
    faulty.loseAcknowledgements(1);
    expect(await kinds(event)).toEqual(['retry']);
    expect(await kinds(event)).toEqual(['delivered']);
    expect(idsOf(faulty.inner)).toEqual([idOf(event), idOf(event)]);
  });

  it('loseAcknowledgements() does not hide a failure of the wrapped transport', async () => {
    const refusing = new FaultyTransport(new MemoryTransport({ respond: () => ({ kind: 'dead', error: 'never' }) }));
    refusing.loseAcknowledgements(1);
    expect(await refusing.publish([sampleEvent()], calm)).toEqual([{ kind: 'dead', error: 'never' }]);
  });

  it('fails the configured number of calls, and forwards none of their events', async () => {
    const broken = new Error('socket hang up');
    faulty.throwNext(2, broken);
    await expect(publish(sampleEvent(), sampleEvent())).rejects.toBe(broken);
    await expect(publish(sampleEvent())).rejects.toBe(broken);
    expect(idsOf(faulty.inner)).toEqual([]);
    expect(await kinds(sampleEvent())).toEqual(['delivered']);
  });

  it('signals that a call hangs, and forwards it once it is released', async () => {
    const event = sampleEvent();
    const hang = faulty.hangNext();
    const publishing = publish(event);
    await hang.reached;
    expect(idsOf(faulty.inner)).toEqual([]);
    hang.release();
    expect(await publishing).toEqual([{ kind: 'delivered' }]);
    const early = faulty.hangNext();
    early.release();
    expect(await kinds(event)).toEqual(['delivered']);
  });

  it('returns "retry" for every event of a hanging call that is aborted, and forwards nothing', async () => {
    const over = new AbortController();
    const hang = faulty.hangNext();
    const publishing = faulty.publish([sampleEvent(), sampleEvent()], over.signal);
    await hang.reached;
    over.abort();
    expect((await publishing).map(({ kind }) => kind)).toEqual(['retry', 'retry']);
    hang.release();
    expect(idsOf(faulty.inner)).toEqual([]);
  });

  it('applies faults in the configured order, call by call', async () => {
    faulty.answerNext(1, { kind: 'retry', error: 'no' });
    faulty.throwNext(1, new Error('broken'));
    faulty.answerNext(1, { kind: 'dead', error: 'never' });
    expect(await kinds(sampleEvent(), sampleEvent())).toEqual(['retry', 'delivered']);
    await expect(publish(sampleEvent())).rejects.toThrow('broken');
    expect(await kinds(sampleEvent())).toEqual(['dead']);
  });

  it('can clear its configured faults', async () => {
    faulty.throwNext(1, new Error('broken'));
    faulty.answerNext(3, { kind: 'retry', error: 'no' });
    expect(faulty.faultsLeft).toBe(4);
    faulty.clearFaults();
    expect(await kinds(sampleEvent())).toEqual(['delivered']);
  });

  it('rejects an invalid number of faults', () => {
    expect(() => faulty.answerNext(0, { kind: 'retry', error: 'no' })).toThrow('the number of faults is 0');
    expect(() => faulty.throwNext(1.5, new Error('broken'))).toThrow('the number of faults is 1.5');
  });

  it('delegates capabilities, attach(), connect() and close() to the wrapped transport', async () => {
    const told: string[] = [];
    const inner: Transport = {
      capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: true },
      publish: async (batch) => batch.map(() => ({ kind: 'delivered' })),
      attach: ({ destination }) => void told.push(`attach ${destination}`),
      connect: async () => void told.push('connect'),
      close: async () => void told.push('close'),
    };
    const wrapped = new FaultyTransport(inner);
    expect(wrapped.capabilities).toBe(inner.capabilities);
    wrapped.attach({ destination: 'shipping', types: [], findAll: () => [] });
    await wrapped.connect();
    await wrapped.close();
    expect(told).toEqual(['attach shipping', 'connect', 'close']);
  });
});
