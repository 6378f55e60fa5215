import { type InjectionToken, Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import type { OutboxRootOptions } from '../config/module-options.js';
import { type DeclaredListener, hasBuiltInListeners } from '../config/resolve-routing.js';
import type { ResolvedOptions } from '../config/resolved-options.js';
import type { AroundHandler } from '../event/around-handler.js';
import { nestAroundHandlers } from '../inbox/handler-context.js';
import { DEFAULT_DEDUPE_WINDOW_MS, type InboxModuleOptions } from '../inbox/inbox-options.js';
import { ConfigurationError } from '../support/errors.js';

/** Each OutboxModule provides its ListenerInboxOptions under this token. */
export const LISTENER_INBOX_OPTIONS = Symbol('OutboxModule:listener-inbox-options');

export interface ListenerInboxOptions {
  readonly dataSource: InjectionToken;
  readonly options: InboxModuleOptions | undefined;
  /** The consumers whose records this process prunes, even if their listeners run elsewhere. */
  readonly prunedListeners: readonly string[];
  /** It also applies to listeners that need InboxModule. */
  readonly aroundHandler: AroundHandler | undefined;
}

/**
 * The process that prunes the event log decides how long a listener can receive an event again, so it prunes the records of
 * every listener that it lists. A background route has its sender's window instead.
 */
export function prunedListeners({ dispatcher }: ResolvedOptions, listeners: readonly DeclaredListener[]): string[] {
  return dispatcher.enabled
    ? listeners.flatMap(({ consumer, isBackgroundRoute }) => (isBackgroundRoute ? [] : consumer))
    : [];
}

/** The options of the inbox that `listeners: true` includes. Undefined if the outbox includes none. */
export function listenerInboxOptions(outbox: OutboxRootOptions | undefined): InboxModuleOptions | undefined {
  if (!outbox || !hasBuiltInListeners(outbox)) return undefined;
  const { schema, migrate, preparedStatements, databaseTimeoutMs, currentManager, retention } = outbox;
  return {
    schema,
    migrate,
    preparedStatements,
    databaseTimeoutMs,
    currentManager,
    globalEnhancers: false,
    // Without a general period, most events can be replayed forever.
    ...(retention &&
      retention.deliveredForMs !== Infinity && {
        retention: {
          everyMs: retention.everyMs,
          batchSize: retention.batchSize,
          lockTimeoutMs: retention.lockTimeoutMs,
        },
        // An event that can still be replayed must still be recognized as a duplicate.
        dedupeWindowMs: Math.max(retention.deliveredForMs, DEFAULT_DEDUPE_WINDOW_MS),
      }),
  };
}

/**
 * What an InboxModule keeps from the inbox that it replaces. Use it only after all providers exist: InboxModule cannot wait
 * for the outbox's options, because their factory may inject InboxService.
 */
export class InheritedOptions {
  private around: { readonly handler: AroundHandler | undefined } | undefined;

  constructor(
    private readonly given: InboxModuleOptions,
    private readonly dataSource: InjectionToken,
    private readonly modules: ModulesContainer,
  ) {}

  get globalEnhancers(): boolean | undefined {
    // An inbox without an outbox on its DataSource can run the listeners of any outbox.
    const outbox = this.ownOutbox() ?? this.outboxes().find(({ options }) => options !== undefined);
    return this.given.globalEnhancers ?? outbox?.options?.globalEnhancers;
  }

  /** The outbox's function around the inbox's own. It is read for every event, and so kept once the outboxes exist. */
  get aroundHandler(): AroundHandler | undefined {
    if (this.around !== undefined) return this.around.handler;
    const outboxes = this.outboxes();
    const outbox = this.ownOutbox() ?? outboxes.find(({ aroundHandler }) => aroundHandler !== undefined);
    const handler = nestAroundHandlers(outbox?.aroundHandler, this.given.aroundHandler);
    const expected = [...this.modules.values()].filter(({ providers }) => providers.has(LISTENER_INBOX_OPTIONS));
    if (outboxes.length === expected.length) this.around = { handler };
    return handler;
  }

  get migrate(): InboxModuleOptions['migrate'] {
    return this.given.migrate ?? this.ownOutbox()?.options?.migrate;
  }

  /** Reports the options that must be repeated. @throws ConfigurationError if the inbox's records could be missed or lost. */
  check(): void {
    const { given } = this;
    const replaced = this.ownOutbox()?.options ?? {};
    const { schema = 'public', retention, dedupeWindowMs = 0, currentManager, preparedStatements } = replaced;
    if (schema !== 'public' && given.schema === undefined) {
      throw new ConfigurationError(
        `OutboxModule uses the schema "${schema}", but InboxModule names none, so it could miss the records of processed events. Set schema: '${schema}' in InboxModule, or schema: 'public' if its tables are already there.`,
      );
    }
    if (dedupeWindowMs > DEFAULT_DEDUPE_WINDOW_MS && given.retention && given.dedupeWindowMs === undefined) {
      throw new ConfigurationError(
        `OutboxModule keeps events longer than InboxModule keeps their records, so a replay could apply an event twice. Set dedupeWindowMs: ${dedupeWindowMs} in InboxModule, or a shorter time if that is intended.`,
      );
    }
    const [omitted] =
      Object.entries({ currentManager, preparedStatements: preparedStatements === false }).find(
        ([name, isSet]) => isSet && !(name in given),
      ) ?? [];
    if (omitted !== undefined) throw new ConfigurationError(describeOmission(omitted));
    // The inbox then keeps its records, which costs only space.
    if (retention && !('retention' in given)) new Logger('OutboxListeners').warn(describeOmission('retention'));
  }

  private ownOutbox(): ListenerInboxOptions | undefined {
    return this.outboxes().find(({ dataSource }) => dataSource === this.dataSource);
  }

  private outboxes(): ListenerInboxOptions[] {
    return [...this.modules.values()].flatMap(
      ({ providers }) => (providers.get(LISTENER_INBOX_OPTIONS)?.instance as ListenerInboxOptions) ?? [], // the token determines the type
    );
  }
}

function describeOmission(option: string): string {
  return `"${option}" of OutboxModule does not apply to the inbox, because InboxModule is imported. Set it there too, or set it to undefined there if that is intended.`;
}
