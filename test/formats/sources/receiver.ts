import { Body, Controller, Post, type Type } from '@nestjs/common';
import {
  enableInboxRoutes,
  Inbox,
  type InboxConsumerOptions,
  InboxEnvelope,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { type InboxApp, type InboxAppOptions, startInboxApp } from '../../core/inbox/inbox-app.js';

export interface Receiver {
  app: InboxApp;
  events: ReceivedEvent[];
  /** What the handlers got as `@Body()`. */
  bodies: unknown[];
  /** The `inbox-outcome` header, or else the status. */
  post(path: string, body: string | Buffer, headers?: Record<string, string>): Promise<string | number>;
}

/** Runs an application for the enclosing suite, with one route for each source. All routes take the type `paid`. */
export function useReceiver(
  sources: Record<string, InboxConsumerOptions['source']>,
  options: Partial<InboxAppOptions>,
): Receiver {
  const receiver = {
    async post(path, body, headers = {}) {
      // As bytes, because fetch gives a string a content type.
      const response = await receiver.app.post(path, Buffer.from(body), headers);
      return response.headers.get('inbox-outcome') ?? response.status;
    },
  } as Receiver; // the hooks set the other members

  function controller([name, source]: [string, InboxConsumerOptions['source']]): Type {
    @Controller()
    class Route {
      @Post(name)
      @Inbox(name, { source, events: ['paid'] })
      receive(@InboxEnvelope() event: ReceivedEvent, @Body() body: unknown): void {
        receiver.events.push(event);
        receiver.bodies.push(body);
      }
    }
    return Route;
  }

  beforeAll(async () => {
    const controllers = Object.entries(sources).map(controller);
    const documented = { rawBody: false, bodyParser: false, prepare: enableInboxRoutes };
    receiver.app = await startInboxApp({ ...documented, controllers, ...options });
  });
  beforeEach(() => {
    receiver.events = [];
    receiver.bodies = [];
    return receiver.app.reset();
  });
  afterAll(() => receiver.app.close());
  return receiver;
}
