import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { LazyConnection } from '../../../libs/outbox/src/brokers/shared/sending/lazy-connection.js';
import { outgoingEvent } from '../../core/transport/transport-events.js';

const batch = [outgoingEvent(), outgoingEvent()];
const never = (): Promise<never> => new Promise(() => undefined);
const delivered = async () => batch.map(() => ({ kind: 'delivered' as const }));

describe('the connection of a transport (LazyConnection)', () => {
  it('is opened once for all callers, and reopened after it is dropped', async () => {
    let opened = 0;
    const connection = new LazyConnection({ open: async () => ({ number: ++opened }), close: async () => undefined });
    const [one, same] = await Promise.all([connection.get(), connection.get()]);
    expect(one).toBe(same);
    connection.drop(one);
    expect(await connection.get()).toEqual({ number: 2 });
    connection.drop(one); // it is another one by now
    expect(await connection.get()).toEqual({ number: 2 });
  });

  it('makes the destination unreachable if it cannot be opened, and the next publish tries again', async () => {
    let isThere = false;
    const connection = new LazyConnection({
      open: async () => {
        if (!isThere) throw new Error('nobody is there');
        return {};
      },
      close: async () => undefined,
    });
    const { signal } = new AbortController();
    expect(await connection.publish(batch, signal, delivered)).toEqual(
      batch.map(() => ({ kind: 'unreachable', error: expect.stringContaining('nobody is there') })),
    );
    isThere = true;
    expect(await connection.publish(batch, signal, delivered)).toEqual(batch.map(() => ({ kind: 'delivered' })));
  });

  it('gives the outcome "unreachable" if opening times out, and "held" if the publish is aborted meanwhile', async () => {
    const connection = new LazyConnection({ open: never, close: async () => undefined });
    const kinds = async (signal: AbortSignal): Promise<string[]> =>
      (await connection.publish(batch, signal, delivered)).map(({ kind }) => kind);
    expect(await kinds(AbortSignal.timeout(1))).toEqual(['unreachable', 'unreachable']);
    const call = new AbortController();
    const answer = kinds(call.signal);
    call.abort(new Error('the process ends'));
    expect(await answer).toEqual(['held', 'held']);
  });

  it('stops waiting for an open or a close that hangs, and closes a connection that opens late', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const close = vi.fn(never);
    const open = vi.fn(async () => 'second');
    open.mockReturnValueOnce(new Promise((resolve) => setTimeout(resolve, 60_000, 'late')));
    const connection = new LazyConnection({ open, close });
    await Promise.all([expect(connection.get()).rejects.toThrow('did not respond'), vi.runAllTimersAsync()]);
    expect(await connection.get()).toBe('second');
    await Promise.all([connection.close(), vi.runAllTimersAsync()]);
    expect(close.mock.calls).toEqual([['late'], ['second']]);
  });

  it('close() also closes a connection that is still opening, and prevents new connections', async () => {
    const closed: number[] = [];
    const connection = new LazyConnection({
      open: async () => {
        await new Promise((resolve) => setTimeout(resolve, 5));
        return 7;
      },
      close: async (opened) => void closed.push(opened),
    });
    const opening = connection.get();
    await connection.close();
    expect(await opening).toBe(7);
    expect(closed).toEqual([7]);
    await expect(connection.get()).rejects.toThrow('closed');
    await connection.close();
    expect(closed).toEqual([7]);
  });
});
