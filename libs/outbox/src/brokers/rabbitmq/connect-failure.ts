import { types } from 'node:util';
import type { Options } from 'amqplib';

/** A second URL, a list of hosts, or a login that goes on behind the host. */
const MISREAD_URL = /,\s*amqps?:|^\w+:\/\/[^/?#]*(,[^@]*$|[/?#].*@)/;
const IGNORED_PARAMETER = /[?&](cacertfile|certfile|keyfile|verify|server_name_indication|auth_mechanism)=/;

/**
 * Adds the likely cause to amqplib's error, and keeps its code. The URL is examined only after a failure, because an
 * unusual one can work, and the versions of amqplib parse it differently.
 */
export function explainConnectFailure(error: unknown, url: string | Options.Connect): unknown {
  if (!types.isNativeError(error)) return error;
  if (typeof url === 'string' && (!URL.canParse(url) || MISREAD_URL.test(url))) {
    // The original can quote a part of the password as the host or the virtual host.
    const message =
      'could not connect to RabbitMQ. "url" must be one address; percent-encode its user, password and virtual host.';
    return Object.assign(new Error(message), 'code' in error ? { code: error.code } : {});
  }
  const advice = adviceFor(error.message, typeof url === 'string' ? new URL(url) : undefined);
  if (advice !== undefined) error.message += ` (${advice})`;
  return error;
}

function adviceFor(message: string, url: URL | undefined): string | undefined {
  if (message.includes('Expected ConnectionOpenOk'))
    return 'check that the virtual host exists, and that the user may connect to it';
  if (url === undefined) return undefined;
  if (message.includes('ACCESS_REFUSED') && /%[89a-f]/i.test(url.username + url.password)) {
    return 'amqplib before 2.4.5 misreads a login that is not ASCII; set "url" to connection options';
  }
  if (url.protocol === 'amqp:' && message.includes('closed abruptly')) return 'a port with TLS needs amqps://';
  const ignored = IGNORED_PARAMETER.exec(url.search)?.[1];
  return ignored && `amqplib ignores "${ignored}" in a URL; use "socketOptions"`;
}
