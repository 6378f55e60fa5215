import { unescape as percentDecode } from 'node:querystring';
import type { NodeConnectionOptions } from '@nats-io/transport-node';
import { groupBy } from '../../core/support/group-by.js';

interface Address {
  /** The URL without its login. */
  readonly server: string;
  readonly login: string | undefined;
}

/**
 * Turns the lists, logins and `tls://` in `servers` into options, because the client reads only a host and a port. Its
 * options apply to all servers, so addresses that differ in login or TLS get a set each. Explicit options win.
 */
export function expandAddresses(options: NodeConnectionOptions): NodeConnectionOptions[] {
  const addresses = [options.servers || []].flat().flatMap(parseList);
  if (addresses.length === 0) return [options];
  const firstLogin = addresses.find(({ login }) => login)?.login;
  const entries = addresses.map(({ server, login }) => ({
    server,
    implied: {
      ...loginOptions(login || firstLogin, options),
      ...(/^tls:\/\//i.test(server) && options.tls === undefined && { tls: {} }),
    },
  }));
  return [...groupBy(entries, ({ implied }) => JSON.stringify(implied)).values()].map((group) => ({
    ...options,
    ...group[0]?.implied,
    servers: group.map(({ server }) => server),
  }));
}

/** A login extends to the last `@` of its URL, so that no part of an unencoded password is taken for a host. */
function parseList(list: string): Address[] {
  const urls = list.split(/,(?=\s*\w+:\/\/)/).flatMap((part) => (part.includes('://') ? part : part.split(',')));
  return urls.flatMap((url) => {
    const [, scheme = '', login, hosts = ''] = /^(.*?:\/\/)?(?:(.*)@)?(.*)$/s.exec(url.trim()) ?? [];
    return hosts.split(',').flatMap((host) => (host.trim() === '' ? [] : { server: scheme + host.trim(), login }));
  });
}

function loginOptions(login: string | undefined, explicit: NodeConnectionOptions): NodeConnectionOptions {
  if (!login || explicit.user || explicit.token || explicit.authenticator) return {};
  const [name = '', ...password] = login.split(':').map((part) => percentDecode(part));
  if (explicit.pass) return { user: name };
  return password.length === 0 ? { token: name } : { user: name, pass: password.join(':') };
}
