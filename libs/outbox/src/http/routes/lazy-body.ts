import type { InboundRequest } from './inbound-request.js';

/** Assigning this to a lazy `body` has no effect. Fastify assigns whatever its parser returns. */
export const UNPARSED = Symbol('unparsed');

/** Most routes never read `body`, because the inbox parses its own copy after it has verified the bytes. */
export function parseOnFirstRead(request: Pick<InboundRequest, 'body'>, parse: () => unknown): void {
  const set = (value: unknown): void => {
    if (value !== UNPARSED) Object.defineProperty(request, 'body', { value, writable: true });
  };
  const get = (): unknown => {
    set(parse());
    return request.body;
  };
  const isUntouched = (): boolean => Object.getOwnPropertyDescriptor(request, 'body')?.get === get;
  Object.defineProperty(request, 'body', { get, set, configurable: true, enumerable: true });
  Object.assign(request, { hasExactNumbers: isUntouched });
}
