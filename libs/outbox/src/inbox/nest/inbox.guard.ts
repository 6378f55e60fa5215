import { type CanActivate, type ExecutionContext, Injectable, type OnModuleInit } from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { ConfigurationError } from '../../errors/index.js';
import { hasInboxInterceptor } from './inbox.interceptor.js';
import { InboxEntrance } from './inbox-entrance.js';

/**
 * Admits only authentic, well-formed messages to a deduplicated handler. Guards return before the handler runs, so
 * InboxModule adds an interceptor that holds the transaction. The guard rejects calls to a handler that lacks it.
 */
@Injectable()
export class InboxGuard implements CanActivate, OnModuleInit {
  constructor(private readonly modules: ModuleRef) {}

  /** Checks the setup at startup. @throws ConfigurationError without InboxModule. */
  onModuleInit(): void {
    if (this.entrances().length > 0) return;
    const modules = [...this.modules.get(ModulesContainer, { strict: false }).values()];
    const guarded = modules.filter(({ injectables }) => injectables.has(InboxGuard)).map(({ name }) => name);
    throw new ConfigurationError(
      `InboxGuard guards handlers of ${guarded.join(', ')}, but InboxModule is not imported, so events would not be deduplicated. Import InboxModule.forRoot({ … }) in the root module. In a unit test, import OutboxTestingModule.`,
    );
  }

  /** @throws HttpException 400, 401, 413, 415, 422 or 503 with a reason; ConfigurationError for an invalid setup. */
  canActivate(context: ExecutionContext): boolean {
    for (const entrance of this.entrances()) {
      const handler = entrance.handlerOf(context);
      if (handler === undefined) continue;
      if (!hasInboxInterceptor(context.getHandler())) break;
      entrance.admit(context, handler);
      return true;
    }
    throw new ConfigurationError(
      `${context.getClass().name}.${context.getHandler().name} is guarded by InboxGuard, but no InboxModule registered it at startup, so events would not be deduplicated. Import InboxModule in a module of the application.`,
    );
  }

  /** All inboxes of this application; two applications in one process never meet. */
  private entrances(): readonly InboxEntrance[] {
    try {
      return this.modules.get<InboxEntrance, InboxEntrance>(InboxEntrance, { strict: false, each: true });
    } catch {
      return []; // Nest throws when no module provides one; canActivate() says what that means.
    }
  }
}
