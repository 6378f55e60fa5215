import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { type EventClass, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';

export function listenerOf(eventClass: EventClass, seen: object[] = []): EventClass {
  @Injectable()
  class Listener {
    @OnOutboxEvent('books', eventClass)
    on(event: object): void {
      seen.push(event);
    }
  }
  return Listener;
}

/**
 * Runs `work` with an outbox without a database, and a listener of the event's class.
 *
 * @param work `receive` delivers a recorded event, and returns what the listener gets.
 */
export async function withListener<T>(
  event: object,
  work: (outbox: RecordingOutbox, receive: (recorded: object) => Promise<object | undefined>) => Promise<T>,
): Promise<T> {
  const seen: object[] = [];
  const providers = [listenerOf(event.constructor as EventClass, seen)];
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers }).compile();
  const receive = async (recorded: object) => {
    await module.get(TestListeners).deliver(recorded);
    return seen.pop();
  };
  return work(module.get(RecordingOutbox), receive).finally(() => module.close());
}

/** Emits an event, and returns what a listener of its class gets. */
export function deliver(event: object, payload?: object): Promise<object | undefined> {
  return withListener(event, async (outbox, receive) => {
    await outbox.emit(event);
    return receive({ ...outbox.events[0], ...(payload && { payload }) });
  });
}
