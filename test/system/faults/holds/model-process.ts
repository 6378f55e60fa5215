import { Controller } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  Inbox,
  InboxEnvelope,
  InboxModule,
  InboxService,
  InboxTransaction,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { lastValueFrom } from 'rxjs';
import { DataSource, type EntityManager } from 'typeorm';
import { toStructuredCloudEvent } from '../../../../libs/outbox/src/formats/cloud-event-message.js';
import { CustomServer } from '../../../brokers/shared/custom-server.js';
import { closedAfterTest } from '../../../brokers/shared/server-harness.js';
import { outgoingEvent } from '../../../core/transport/transport-events.js';
import { byHand } from '../../../support/by-hand.js';
import { NO_RETRY, type TestDatabase } from '../../../support/database.js';
import { MARK_ERASURE } from './history.js';
import { SteppedConnections } from './stepped-connections.js';

/** An ordered event without a sequence. */
export interface Delivery {
  readonly id: string;
  readonly aggregateId: string;
  readonly isRedelivered: boolean;
}

/** An application with the real inbox, on connections of its own. */
export interface ModelProcess {
  readonly connections: SteppedConnections;
  readonly parked: ParkedMessageService;
  /** Resolves with whether the inbox has acknowledged the message. */
  receive(delivery: Delivery, signal?: AbortSignal): Promise<boolean>;
  erase(aggregateId: string): Promise<unknown>;
}

/** @param broken the ids of the events for which the handler fails. */
export async function startModelProcess(database: TestDatabase, broken: ReadonlySet<string>): Promise<ModelProcess> {
  @Controller()
  class Shipping {
    @Inbox('shipping')
    @EventPattern('orders')
    async apply(@InboxEnvelope() { id }: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
      if (broken.has(id)) throw new Error('the order has no address');
      await manager.query("insert into history (event_id, change) values ($1, 'applied')", [id]);
    }
  }
  const connections = new SteppedConnections();
  const extra = { stream: connections.openSocket };
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, extra, ...NO_RETRY }),
      InboxModule.forRoot({ parkAfter: 2, redeliveryBaseMs: 1, retryAfterSeconds: 1 }),
    ],
    controllers: [Shipping],
  }).compile();
  const server = new CustomServer();
  const service = closedAfterTest(module.createNestMicroservice({ strategy: server, logger: false }));
  await service.listen();
  return {
    connections,
    parked: service.get(ParkedMessageService),
    async receive({ id, aggregateId, isRedelivered }, signal = new AbortController().signal) {
      const body = String(toStructuredCloudEvent(outgoingEvent({ id, aggregateId, isOrdered: true }), '/orders'));
      let isAccepted = false;
      const context = {
        signal,
        isRedelivered,
        getMessage: () => ({ source: 'the model', contentType: '', headers: {}, body: Buffer.from(body) }),
        async accept(): Promise<void> {
          isAccepted = !signal.aborted;
        },
        deliverAgain: async (): Promise<void> => undefined,
      };
      const result = await server.getHandlerByPattern('orders')?.(JSON.parse(body), context);
      await lastValueFrom(server.transformToObservable(result), { defaultValue: undefined });
      return isAccepted;
    },
    erase: (aggregateId) =>
      service.get(DataSource).transaction(async (manager) => {
        await manager.query(MARK_ERASURE);
        return service.get(InboxService).erase(manager, { aggregateType: 'order', aggregateId, ...byHand });
      }),
  };
}
