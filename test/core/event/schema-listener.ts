import { Injectable } from '@nestjs/common';
import {
  DeadLetterService,
  type EventClass,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { useApplications } from '../listeners/listener-app.js';
import { automatic } from '../listeners/recording-listener.js';

export const TYPE = 'user.created';

/** An earlier release of an event class. It stores any payload, without the checks of the listener's class. */
function uncheckedCopyOf({ name }: EventClass): new () => object {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'key', ordered: false })
  class Unchecked {
    get key() {
      return '7';
    }
  }
  return Object.defineProperty(Unchecked, 'name', { value: name });
}

/** Starts an application with one listener for an event class of TYPE. */
export function useSchemaListener() {
  const { start, logs } = useApplications();
  return async (eventClass: EventClass) => {
    const seen: object[] = [];
    const Unchecked = uncheckedCopyOf(eventClass);

    @Injectable()
    class Listener {
      @OnOutboxEvent('users', eventClass)
      async onEvent(event: object) {
        seen.push(event);
      }
    }
    const app = await start({ outbox: automatic(), providers: [Listener] });
    const outbox = app.get(OutboxService);
    /** Returns what the listener received. */
    const deliver = async (event: object) => {
      await outbox.transaction(() => outbox.emit(event));
      await drain(app);
      return seen.pop();
    };
    return {
      app,
      deliver,
      emit: (fields: object) => deliver(Object.assign(new eventClass(), fields)),
      queue: (payload: object) => deliver(Object.assign(new Unchecked(), payload)),
      stored: () => app.get(DataSource).query('select id, payload from outbox_event order by id'),
      deadLetters: () => app.get(DeadLetterService).list(),
      warnings: () => logs.filter((line) => line.includes(`event="${eventClass.name}"`)),
    };
  };
}
