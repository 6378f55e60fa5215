import { Injectable } from '@nestjs/common';
import {
  BackfillService,
  EmitsEvent,
  InboxModule,
  OutboxModule,
  type PublishOutcome,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { expect, onTestFinished } from 'vitest';
import { startDashboardApp } from '../../dashboard/dashboard-app.js';
import { OrderNoted, OrderStep, step } from '../../support/outbox-app.js';
import { KEY } from '../../webhooks/webhook-app.js';
import type { CallbackCase } from './context-probe.js';
import { asEachTenant, emitAsEachTenant, requests, serveTenants, startInRequest, TENANTS } from './tenants.js';

const HOOKS = ['onDelivered', 'onFailed', 'onDeadLettered', 'onCircuitOpened', 'onCircuitClosed'];
const ENDPOINT_HOOKS = ['onEndpointCircuitOpened', 'onEndpointCircuitClosed'];
const COMPUTED_OPTIONS = [
  'headers',
  'each',
  'moduleHeaders',
  'delayMs',
  'deliverAt',
  'dedupeKey',
  'dedupeWindowMs',
  'cancelKey',
];

/** The steps of these cases use the tenant as their aggregate id. */
const tenantOf = (event: object): unknown => Reflect.get(event, 'orderId');

export const OUTBOX_CASES: readonly CallbackCase[] = [
  {
    title: 'hooks and backoff',
    callbacks: [...HOOKS.map((hook) => `OutboxHooks.${hook}`), 'DestinationOptions.backoff'],
    async run(probe) {
      const firstOutcomes: PublishOutcome[] = [
        { kind: 'unreachable', error: 'down' },
        { kind: 'dead', error: 'rejected' },
      ];
      const memory = new MemoryTransport({
        respond: (_event, attempt) =>
          firstOutcomes.shift() ?? (attempt === 1 ? { kind: 'retry', error: 'failed' } : { kind: 'delivered' }),
      });
      const hooks = HOOKS.map((hook) => [hook, probe.background(`OutboxHooks.${hook}`, () => undefined)]);
      const backoff = probe.background('DestinationOptions.backoff', () => 0);
      await serveTenants(
        { outbox: { hooks: Object.fromEntries(hooks), destinations: { memory: { transport: memory, backoff } } } },
        () => expect([...probe.called]).toHaveLength(HOOKS.length + 1),
      );
    },
  },

  {
    title: "a feature's destination and a webhook's function",
    callbacks: ['OutboxFeatureOptions.destinations', 'Webhook.map'],
    async run(probe) {
      const audit = () => {
        probe.expectContext('OutboxFeatureOptions.destinations', 'first request');
        return { transport: new MemoryTransport() };
      };
      const map = probe.background('Webhook.map', () => undefined);
      await serveTenants({
        imports: [
          InboxModule.forRoot({ migrate: 'auto' }),
          OutboxModule.forFeature({ destinations: { audit }, routes: [] }),
          WebhooksModule.forRoot({ keys: [KEY], events: [webhook('order.noted', OrderNoted, map)], migrate: 'auto' }),
        ],
      });
    },
  },

  {
    title: 'the hooks of endpoints',
    callbacks: ENDPOINT_HOOKS.map((hook) => `OutboxHooks.${hook}`),
    async run(probe) {
      const firstOutcomes: PublishOutcome[] = [{ kind: 'unreachable', error: 'down' }];
      const transport = {
        capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
        locate: async () => ({ label: 'one', host: 'host', maxCallsToHost: 1 }),
        publish: async () => [firstOutcomes.shift() ?? { kind: 'delivered' as const }],
      };
      const hooks = ENDPOINT_HOOKS.map((hook) => [hook, probe.background(`OutboxHooks.${hook}`, () => undefined)]);
      await serveTenants(
        { outbox: { hooks: Object.fromEntries(hooks), destinations: { memory: { transport, pauseBaseMs: 10 } } } },
        () => expect([...probe.called]).toHaveLength(ENDPOINT_HOOKS.length),
      );
    },
  },

  {
    title: 'the callbacks of an emit',
    callbacks: [
      'OutboxRootOptions.headers',
      'RouteOptions.when',
      'EmitsEvent.map',
      ...COMPUTED_OPTIONS.map((option) => `EmitOptions.${option}`),
    ],
    async run(probe) {
      const computed = COMPUTED_OPTIONS.map((option) => [
        option,
        (tenant: string) => probe.expectContext(`EmitOptions.${option}`, tenant),
      ]);
      const map = (tenant: string): OrderStep => {
        probe.expectContext('EmitsEvent.map', tenant);
        return step(tenant, 1);
      };
      @Injectable()
      class Steps {
        @EmitsEvent(OrderStep, map, Object.fromEntries(computed))
        async take(tenant: string): Promise<string> {
          return tenant;
        }
      }
      const headers = (event: object): undefined =>
        void probe.expectContext('OutboxRootOptions.headers', tenantOf(event));
      const when = (event: object): boolean => {
        probe.expectContext('RouteOptions.when', tenantOf(event));
        return true;
      };
      const app = await startInRequest({
        outbox: { headers, routes: [{ events: [OrderNoted, OrderStep], to: ['memory'], when }] },
        providers: [Steps],
      });
      onTestFinished(() => app.close());
      await asEachTenant((tenant) => app.module.get(Steps).take(tenant));
    },
  },

  {
    title: 'currentManager of the outbox',
    callbacks: ['OutboxRootOptions.currentManager'],
    async run(probe) {
      let caller: string | undefined;
      const currentManager = (): undefined => void probe.expectContext('OutboxRootOptions.currentManager', caller);
      const app = await startInRequest({ outbox: { currentManager } });
      onTestFinished(() => app.close());
      // The callback has no argument that identifies its caller, so the tenants take turns.
      for (caller of ['north', 'south']) {
        await requests.run(caller, () => app.outbox.transaction(() => app.outbox.emit(step('a', 1))));
      }
    },
  },

  {
    title: 'headers of the recording outbox',
    callbacks: ['RecordingOutboxOptions.headers'],
    async run(probe) {
      const outbox = new RecordingOutbox({
        headers: (event) => void probe.expectContext('RecordingOutboxOptions.headers', tenantOf(event)),
      });
      await asEachTenant((tenant) => outbox.emit(step(tenant, 1)));
    },
  },

  {
    title: 'the progress of a replay',
    callbacks: ['ReplayOptions.onProgress'],
    async run(probe) {
      const app = await startInRequest({ outbox: { dispatcher: { schedule: false } } });
      onTestFinished(() => app.close());
      await emitAsEachTenant(app);
      await asEachTenant((tenant) =>
        app.module
          .get(ReplayService)
          .replay(
            { destination: 'memory', type: 'order.noted' },
            { by: tenant, reason: 'test' },
            { onProgress: () => probe.expectContext('ReplayOptions.onProgress', tenant) },
          ),
      );
    },
  },

  {
    title: 'the progress of a backfill',
    callbacks: ['BackfillOptions.onProgress'],
    async run(probe) {
      const destinations = Object.fromEntries(
        ['memory', ...TENANTS].map((name) => [name, { transport: new MemoryTransport() }]),
      );
      const app = await startInRequest({ outbox: { destinations, dispatcher: { schedule: false } } });
      onTestFinished(() => app.close());
      await emitAsEachTenant(app);
      await asEachTenant((tenant) =>
        app.module
          .get(BackfillService)
          .backfill(
            { destination: tenant, types: ['order.noted'] },
            { by: tenant, reason: 'test' },
            { onProgress: () => probe.expectContext('BackfillOptions.onProgress', tenant) },
          ),
      );
    },
  },

  {
    title: 'the callbacks of the dashboard',
    callbacks: ['OutboxDashboardOptions.operator', 'OutboxDashboardOptions.decorators'],
    async run(probe) {
      const headerOf = (request: unknown): string => Object(request).headers.tenant;
      const operator = (request: unknown): string => {
        probe.expectContext('OutboxDashboardOptions.operator', headerOf(request));
        return headerOf(request);
      };
      const decorators = [(): void => probe.expectContext('OutboxDashboardOptions.decorators', 'first request')];
      const dashboard = await requests.run('first request', () =>
        startDashboardApp({
          dashboard: { operator, decorators, guards: [{ canActivate: () => true }] },
          prepare: (app) =>
            app.use((request: unknown, _: unknown, next: () => void) => requests.run(headerOf(request), next)),
        }),
      );
      onTestFinished(() => dashboard.close());
      await asEachTenant(async (tenant) => {
        const response = await dashboard.post(
          'destinations/pause',
          { destination: 'shipping', reason: 'test' },
          { tenant },
        );
        await response.arrayBuffer();
      });
    },
  },
];
