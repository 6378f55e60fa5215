import { ContextIdFactory, ModuleRef } from '@nestjs/core';
import type { HandlerMethod } from '../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import type { CallScope } from '../../core/inbox/nest/handler-caller.js';

interface RedrivenCall {
  readonly pattern: string | undefined;
  readonly data: unknown;
  readonly context: object;
}

/**
 * The instance on which a redrive calls a handler. A request-scoped one is created as Nest's servers do it. Undefined for a
 * request-scoped route, whose request is gone.
 */
export async function receiverOf(
  handlers: InboxHandlers,
  { controller, subscription }: HandlerMethod,
  call: RedrivenCall,
): Promise<{ readonly instance: object; readonly scope?: CallScope } | undefined> {
  const singleton = handlers.instanceOf(controller);
  if (singleton !== undefined) return { instance: singleton };
  const wrapper = handlers.wrapperOf(controller);
  const modules = wrapper?.host?.getProviderByKey<ModuleRef>(ModuleRef).instance;
  if (wrapper === undefined || modules === undefined || subscription === undefined) return undefined;
  // The members of `RequestContextHost` in `@nestjs/microservices`, which is optional.
  const request = { ...call, getPattern: () => call.pattern, getData: () => call.data, getContext: () => call.context };
  const contextId = ContextIdFactory.getByRequest(request);
  const { payload } = contextId;
  modules.registerRequestByContextId(
    wrapper.isDependencyTreeDurable() ? payload : Object.assign(request, payload),
    contextId,
  );
  return { instance: await modules.resolve(wrapper.token, contextId), scope: [contextId, wrapper.id] };
}
