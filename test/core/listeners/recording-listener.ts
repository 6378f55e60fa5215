import { Injectable, type Type } from '@nestjs/common';
import {
  type EventClass,
  InboxAttempt,
  InboxEnvelope,
  type ListenerAttempt,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { onTestFinished } from 'vitest';
import { gate } from '../../support/gate.js';
import { ItemSold } from './listener-app.js';

export interface Call extends ListenerAttempt {
  readonly event: object;
  readonly id: string;
}

export interface RecordingListener {
  readonly provider: Type;
  /** In the order in which they began. */
  readonly calls: Call[];
  running: number;
  mostAtOnce: number;
  work(call: Call): unknown;
  /** Makes the calls wait until the returned function is called, or the test ends. */
  block(): () => void;
}

/** A listener that records its calls. Messages name it `Recorder.onEvent`. */
export function recordingListener(
  consumer: string,
  options: OnOutboxEventOptions = {},
  eventClass: EventClass = ItemSold,
): RecordingListener {
  @Injectable()
  class Recorder {
    @OnOutboxEvent(consumer, eventClass, options)
    async onEvent(
      event: object,
      @InboxAttempt() attempt: ListenerAttempt,
      @InboxEnvelope() { id }: ReceivedEvent,
    ): Promise<void> {
      const call = { ...attempt, event, id };
      listener.calls.push(call);
      listener.running += 1;
      listener.mostAtOnce = Math.max(listener.mostAtOnce, listener.running);
      try {
        await listener.work(call);
      } finally {
        listener.running -= 1;
      }
    }
  }
  const listener: RecordingListener = {
    provider: Recorder,
    calls: [],
    running: 0,
    mostAtOnce: 0,
    work: () => undefined,
    block() {
      const { opened, open } = gate();
      listener.work = () => opened;
      onTestFinished(open);
      return open;
    },
  };
  return listener;
}

/** The `listeners` option of OutboxModule. */
export function automatic(settings: object = {}): { listeners: { transport: InProcessTransport } } {
  return { listeners: { transport: new InProcessTransport(), ...settings } };
}
