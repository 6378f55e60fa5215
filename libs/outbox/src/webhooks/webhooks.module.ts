import { type DynamicModule, type FactoryProvider, Module, type ModuleMetadata } from '@nestjs/common';
import type { ModuleRef } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { InProcessTransport } from '../core/listeners/transport/index.js';
import { DeadLetterService, EventLogService, OutboxModule, OutboxService, type Transport } from '../index.js';
import { EndpointStore } from './endpoint-store.js';
import { FAN_OUT, fanOutListener } from './fan-out.js';
import { KeyRing } from './key-ring.js';
import { UNSENT, UnsentMessages } from './unsent-messages.js';
import { WebhookEndpoints, type WebhookServices } from './webhook-endpoints.js';
import { DESTINATION, EndpointChanged, MESSAGE_PREFIX, TEST_TYPE, WebhookEndpointDisabled } from './webhook-events.js';
import { WebhookMessages } from './webhook-messages.js';
import { rejectUnknownOptions, type WebhooksModuleExtras, type WebhooksModuleOptions } from './webhook-options.js';
import { WebhookSender } from './webhook-sender.js';

const OPTIONS = Symbol('WebhooksModule:options');
/** Nest prints this text if a dependency is missing. */
const SERVICES = Symbol('WebhooksModule, which needs a DataSource and OutboxModule.forRoot()');

/**
 * Sends the application's events to its customers' endpoints, and provides WebhookEndpoints to every module. It needs
 * OutboxModule on the default DataSource, with `listeners: true` or an InboxModule. Import it once, in every
 * process that emits or dispatches the events.
 */
@Module({})
// biome-ignore lint/complexity/noStaticOnlyClass: a Nest module is a class.
export class WebhooksModule {
  /** Registers the module. */
  static forRoot({
    events,
    destination,
    batch,
    ...options
  }: WebhooksModuleOptions & WebhooksModuleExtras): DynamicModule {
    return WebhooksModule.forRootAsync({ events, destination, batch, useFactory: () => options });
  }

  /** Registers the module with options from a factory. */
  static forRootAsync(
    options: WebhooksModuleExtras &
      Pick<ModuleMetadata, 'imports'> &
      Pick<FactoryProvider<WebhooksModuleOptions>, 'useFactory' | 'inject'>,
  ): DynamicModule {
    const { events, imports = [], useFactory, inject } = options;
    const fanOut = fanOutListener(events, options);
    const types = [...new Set(events.map(({ type }) => type))];
    return {
      module: WebhooksModule,
      global: true,
      imports: [...imports, outboxFeature(options, types)],
      providers: [
        { provide: OPTIONS, useFactory, inject },
        servicesProvider(types),
        { provide: EndpointStore, useFactory: ({ store }) => store, inject: [SERVICES] },
        { provide: WebhookMessages, useFactory: ({ messages }) => messages, inject: [SERVICES] },
        { provide: WebhookEndpoints, useFactory: (services) => new WebhookEndpoints(services), inject: [SERVICES] },
        fanOut,
        UnsentMessages,
      ],
      exports: [WebhookEndpoints],
    };
  }
}

function servicesProvider(types: readonly string[]): FactoryProvider<WebhookServices> {
  return {
    provide: SERVICES,
    inject: [OPTIONS, DataSource, OutboxService, EventLogService, DeadLetterService],
    useFactory: (options, dataSource, outbox, events, deadLetters) => {
      const keys = new KeyRing(options?.keys);
      rejectUnknownOptions(options);
      const store = new EndpointStore(dataSource, keys, options);
      const sender = new WebhookSender(store, keys, outbox, options);
      return { types, store, keys, sender, messages: new WebhookMessages(outbox), outbox, events, deadLetters };
    },
  };
}

function outboxFeature({ events, destination }: WebhooksModuleExtras, types: readonly string[]): DynamicModule {
  return OutboxModule.forFeature({
    destinations: {
      [FAN_OUT]: () => ({ transport: new InProcessTransport() }),
      [UNSENT]: () => ({ transport: new InProcessTransport() }),
      [DESTINATION]: (modules) => ({
        publishTimeoutMs: 20_000,
        ...destination,
        transport: transportOf(modules),
        externalEndpoints: true,
      }),
    },
    routes: [
      { events: events.map(({ event }) => event), to: [FAN_OUT] },
      { events: [...types, TEST_TYPE].map((type) => MESSAGE_PREFIX + type), to: [DESTINATION] },
      { events: [EndpointChanged], to: [UNSENT] },
      { events: [WebhookEndpointDisabled], to: [] },
    ],
  });
}

/** The sender needs OutboxService, which is created after the destinations, so it is looked up when it is used. */
function transportOf(modules: ModuleRef): Transport {
  const sender = (): WebhookSender => modules.get<WebhookServices>(SERVICES, { strict: false }).sender;
  return {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    locate: (event) => sender().locate(event),
    publish: (batch, signal) => Promise.all(batch.map((event) => sender().send(event, signal))),
    close: () => sender().close(),
  };
}
