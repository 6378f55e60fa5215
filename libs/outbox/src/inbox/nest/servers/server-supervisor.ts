import type { ModulesContainer } from '@nestjs/core';
import { keepPacketTexts, type ParsingServer } from '../../adapters/at-most-once/packet-text.js';
import { isKafkaServer } from '../../adapters/kafka/kafka-server.js';
import { superviseKafka } from '../../adapters/kafka/kafka-supervision.js';
import { RabbitmqRouting, type RoutingServer } from '../../adapters/rabbitmq/rabbitmq-routing.js';
import { type SubscribingServer, superviseSubscription } from '../../adapters/rabbitmq/rabbitmq-subscription.js';
import type { ConsumerHealth, ServerState } from '../../core/consumer-health.js';
import type { MessageHold } from '../../core/message-hold.js';
import type { MessageSource } from '../../core/message-source.js';
import type { FailedMessages } from '../../core/parking/failed-messages.js';
import { consumerOf } from '../discovery/describe-handler.js';
import type { InboxHandlers } from '../discovery/inbox-handlers.js';
import { detachServer, type ListeningServer } from './detach-server.js';
import { microserviceServers } from './microservice-servers.js';
import { keepOrder } from './ordered-server.js';
import { superviseReplies } from './request-replies.js';

interface MicroserviceServer extends ListeningServer, ParsingServer {
  readonly transportId?: unknown;
  health?(): ServerState;
  stopReceiving?(): void;
}

/** Attaches health reporting and loss prevention to each microservice server that delivers to a guarded handler. */
export class ServerSupervisor {
  constructor(
    private readonly sources: readonly MessageSource[],
    private readonly failures: FailedMessages,
    private readonly health: ConsumerHealth,
    private readonly hold: MessageHold,
  ) {}

  /** Call it before any lifecycle hook: a hybrid application starts its servers before `onModuleInit`. */
  async attach(modules: ModulesContainer, handlers: InboxHandlers): Promise<void> {
    const servers = await microserviceServers<MicroserviceServer>(modules);
    let isReplaying = true;
    servers.subscribe((server) => {
      if (!isReplaying) handlers.expectMessages();
      this.hold.signal().addEventListener('abort', () => server.stopReceiving?.());
      const consumer = handlers.candidates
        .filter(({ subscription }) => [undefined, server.transportId].includes(subscription?.transportId))
        .map((handler) => consumerOf(handler)?.consumer)
        .find((name) => name !== undefined);
      if (consumer === undefined) return;
      detachServer(server);
      superviseReplies(server);
      if (isKafkaServer(server)) superviseKafka(server, handlers.candidates, this.health);
      else {
        const patterns = handlers.candidates.flatMap(({ subscription }) => subscription?.patterns ?? []);
        keepOrder(server, patterns, this.sources);
        this.supervise(server, consumer);
      }
    });
    isReplaying = false;
  }

  private supervise(server: MicroserviceServer, consumer: string): void {
    if (isRabbitmq(server)) {
      new RabbitmqRouting(this.failures, this.health, this.hold).attach(server, consumer);
      superviseSubscription(server, this.health, this.hold);
    } else if (typeof server.health === 'function') {
      this.health.watch(server.constructor.name, server.health.bind(server));
    } else keepPacketTexts(server);
  }
}

function isRabbitmq(server: object): server is RoutingServer & SubscribingServer {
  return 'setupChannel' in server && 'noAck' in server && server.noAck === false;
}
