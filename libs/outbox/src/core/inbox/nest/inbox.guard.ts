import { type CanActivate, type ExecutionContext, Injectable, type OnModuleInit } from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { ConfigurationError } from '../../support/errors.js';
import { type InboundMessage, messageOf } from '../inbound-message.js';

/**
 * Creates the messages of HTTP requests; every other adapter attaches its message before Nest calls the guards. Each inbox
 * provides one under this token.
 */
export abstract class RequestReceiver {
  /** Creates and attaches the message. Undefined if the handler does not belong to this inbox. */
  abstract receive(context: ExecutionContext): InboundMessage | undefined;
}

/**
 * Admits only authentic, well-formed messages to a deduplicated handler. Guards return before the handler runs, so
 * InboxModule adds an interceptor that holds the transaction. The guard rejects calls to a handler that lacks it.
 */
@Injectable()
export class InboxGuard implements CanActivate, OnModuleInit {
  // The path from this guard to the commit, in core/inbox:
  //
  // 1. nest/inbox.interceptor.ts runs the handler through the message that this guard has admitted.
  // 2. inbound-message.ts holds the state of that message.
  // 3. apply-event.ts validates the event, and passes it to the service.
  // 4. inbox.service.ts records the event and calls the handler, in one transaction.
  // 5. store/postgres-inbox-store.ts writes that record, or finds a duplicate.
  // 6. store/inbox.sql.ts has the insert into `processed_events`.

  private foundReceivers: readonly RequestReceiver[] | undefined;

  constructor(private readonly modules: ModuleRef) {}

  /** Checks the setup at startup. @throws ConfigurationError without InboxModule. */
  onModuleInit(): void {
    if (this.receivers().length > 0) return;
    const modules = [...this.modules.get(ModulesContainer, { strict: false }).values()];
    const guarded = modules.filter(({ injectables }) => injectables.has(InboxGuard)).map(({ name }) => name);
    throw new ConfigurationError(
      `@OnOutboxEvent, @Inbox or InboxGuard is used on handlers of ${guarded.join(', ')}, but InboxModule is not imported, so events would not be deduplicated. Import InboxModule.forRoot({ … }) in the root module, and add ...inboxMigrations() to the migrations of the DataSource. For listeners alone, listeners: true in OutboxModule replaces that import. In a unit test, import OutboxTestingModule.`,
    );
  }

  /** @throws HttpException 400, 401, 413, 415, 422 or 503 with a reason; ConfigurationError for an invalid setup. */
  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    const message = messageOf(context) ?? this.receive(context);
    const decide = (): boolean => {
      if (message.rejection !== undefined) message.sender.rejectInGuard?.(message.rejection);
      return true;
    };
    message.admit();
    const lookup = message.state === 'looking up' ? message.classification : undefined;
    return lookup?.then(decide) ?? decide();
  }

  private receive(context: ExecutionContext): InboundMessage {
    for (const receiver of this.receivers()) {
      const message = receiver.receive(context);
      if (message !== undefined) return message;
    }
    throw new ConfigurationError(
      `${context.getClass().name}.${context.getHandler().name} is guarded by InboxGuard, but no InboxModule registered it at startup, so events would not be deduplicated. Import InboxModule in a module of the application.`,
    );
  }

  /** Finds the receivers through this application's modules, so that two applications in one process stay separate. */
  private receivers(): readonly RequestReceiver[] {
    try {
      // An OutboxModule that includes no inbox provides `false`.
      this.foundReceivers ??= this.modules
        .get<RequestReceiver>(RequestReceiver, { strict: false, each: true })
        .filter(Boolean);
      return this.foundReceivers;
    } catch {
      return []; // Nest throws when no module provides one; the callers report what that means.
    }
  }
}
