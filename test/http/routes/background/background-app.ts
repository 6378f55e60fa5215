import { randomUUID } from 'node:crypto';
import { Controller, Post, type Type } from '@nestjs/common';
import { sign } from '@octokit/webhooks-methods';
import {
  enableInboxRoutes,
  Inbox,
  InboxAttempt,
  type InboxConsumerOptions,
  InboxEnvelope,
  type ListenerAttempt,
  OutboxDispatcher,
  OutboxModule,
  type OutboxRootOptions,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { type Answer, type InboxApp, type InboxAppOptions, startInboxApp } from '../../../core/inbox/inbox-app.js';

export const GITHUB_SECRET = 'the secret of the webhook';
export const GITHUB = { source: githubSource({ secret: GITHUB_SECRET }), background: true } as const;
export const CHANGE = { by: 'ada', reason: 'the cause is fixed' };

export interface GitHubRequest {
  readonly id?: string;
  readonly type?: string;
  /** A string is sent as it is. */
  readonly payload?: object | string;
  /** Null sends no signature. */
  readonly secret?: string | null;
  readonly path?: string;
  readonly headers?: Record<string, string>;
}

export interface BackgroundApp extends InboxApp {
  github(request?: GitHubRequest): Promise<Answer>;
  /** Delivers what is due. */
  drain(): Promise<unknown>;
  /** The number of committed events in the outbox. */
  stored(): Promise<number>;
}

export interface BackgroundAppOptions extends InboxAppOptions {
  readonly outbox?: OutboxRootOptions;
}

export async function githubRequest(request: GitHubRequest = {}) {
  const { id = randomUUID(), type = 'issues', payload = { action: 'opened' }, secret = GITHUB_SECRET } = request;
  const body = typeof payload === 'string' ? payload : JSON.stringify(payload);
  const headers = {
    'content-type': 'application/json',
    'x-github-delivery': id,
    'x-github-event': type,
    ...(secret === null ? {} : { 'x-hub-signature-256': await sign(secret, body) }),
    ...request.headers,
  };
  return { method: 'POST', body, headers };
}

/** The dispatcher runs only in `drain()`, unless the options give it a schedule. */
export function outboxOptions(options: OutboxRootOptions = {}): OutboxRootOptions {
  return {
    destinations: {},
    routes: [],
    listeners: { transport: new InProcessTransport() },
    dispatcher: { schedule: false },
    ...options,
  };
}

export async function startBackgroundApp({ outbox, ...options }: BackgroundAppOptions): Promise<BackgroundApp> {
  const app = await startInboxApp({
    rawBody: false,
    bodyParser: false,
    prepare: enableInboxRoutes,
    ...options,
    imports: [OutboxModule.forRoot(outboxOptions(outbox)), ...(options.imports ?? [])],
  });
  return {
    ...app,
    async github(request = {}) {
      const { body, headers } = await githubRequest(request);
      return app.post(request.path ?? '/github', body, headers);
    },
    drain: () => app.app.get(OutboxDispatcher).drain(),
    stored: async () => (await app.database.query('select from outbox_event')).length,
    async reset() {
      await app.reset();
      await app.database.query('truncate outbox_event, outbox_delivery cascade');
    },
  };
}

export interface Call {
  readonly event: ReceivedEvent;
  readonly attempt: ListenerAttempt;
}

/** A controller with one route, whose path and consumer are `name`. */
export function route(
  name: string,
  options: InboxConsumerOptions,
  handle: (call: Call) => unknown = () => undefined,
): Type {
  @Controller()
  class Hooks {
    @Post(name)
    @Inbox(name, options)
    async receive(@InboxEnvelope() event: ReceivedEvent, @InboxAttempt() attempt: ListenerAttempt): Promise<void> {
      await handle({ event, attempt });
    }
  }
  return Hooks;
}

/** The `inbox-outcome` header, or else the status. */
export function outcomeOf({ headers, status }: Answer): string | number {
  return headers.get('inbox-outcome') ?? status;
}
