import { once } from 'node:events';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { isIP, isIPv6, type LookupFunction, type Socket } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import type { buildConnector } from 'undici';
import { ConfigurationError, ConnectionError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import type { AddressPolicy } from './address-policy.js';
import type { HttpTlsOptions } from './client-tls.js';
import type { ConnectionPhase } from './exchange.js';

export interface ProxyServer {
  readonly url: URL;
  readonly ca: HttpTlsOptions['ca'];
  /** Bypasses the SSRF guard, because a proxy usually has an internal address. */
  readonly lookup: LookupFunction | undefined;
}

interface TunnelOptions {
  readonly addressPolicy: AddressPolicy | undefined;
  readonly lookup: LookupFunction | undefined;
  readonly timeoutMs: number;
  readonly enter: (phase: ConnectionPhase) => void;
}

/** @throws ConfigurationError, which never contains the URL. */
export function requireProxyUrl(text: string): URL {
  if (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)) return new URL(text);
  throw new ConfigurationError(
    'HttpTransport: "proxy" must be an http:// or https:// URL. Percent-encode special characters in its credentials.',
  );
}

/**
 * Connects through CONNECT tunnels. undici's ProxyAgent always lets the proxy resolve the name, which would bypass the
 * address guard.
 */
export async function connectThroughProxy(
  proxy: ProxyServer,
  { hostname, port, protocol }: buildConnector.Options,
  options: TunnelOptions,
  closing: AbortSignal,
): Promise<Socket> {
  const hosts = await tunnelHosts(hostname, options);
  // Leaves time for another address if one does not respond.
  const timeoutMs = options.timeoutMs / Math.min(hosts.length, 3);
  let failure: unknown;
  for (const host of hosts) {
    const authority = `${isIPv6(host) ? `[${host}]` : host}:${port || (protocol === 'https:' ? 443 : 80)}`;
    try {
      return await openTunnel(proxy, authority, { ...options, timeoutMs }, closing);
    } catch (error) {
      failure = error;
    }
  }
  throw new ConnectionError(`the proxy ${proxy.url.origin} did not open a tunnel: ${describeError(failure)}`);
}

/** With the guard on, the proxy gets the checked addresses instead of the name. */
async function tunnelHosts(hostname: string, { addressPolicy, lookup }: TunnelOptions): Promise<string[]> {
  if (!addressPolicy || !lookup || isIP(hostname) !== 0 || addressPolicy.allowsHost(hostname)) return [hostname];
  return new Promise((resolve, reject) => {
    lookup(hostname, { all: true }, (error, found) => {
      if (error) reject(error);
      else resolve(typeof found === 'string' ? [found] : found.map(({ address }) => address));
    });
  });
}

async function openTunnel(
  { url, ca, lookup }: ProxyServer,
  authority: string,
  { timeoutMs, enter }: TunnelOptions,
  signal: AbortSignal,
): Promise<Socket> {
  const credentials = Buffer.from(percentDecode(`${url.username}:${url.password}`)).toString('base64');
  const request = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url.origin, {
    method: 'CONNECT',
    path: authority,
    headers: {
      host: authority,
      connection: 'keep-alive',
      ...((url.username || url.password) && { 'proxy-authorization': `Basic ${credentials}` }),
    },
    // Node would otherwise verify the proxy's certificate against the Host header.
    servername: isIP(url.hostname) !== 0 || url.hostname.startsWith('[') ? '' : url.hostname,
    agent: false,
    ca,
    lookup,
  });
  enter('proxy');
  // From then on, silence or a closed connection can be the receiver's doing.
  const connected = url.protocol === 'https:' ? 'secureConnect' : 'connect';
  request.once('socket', (socket) => socket.once(connected, () => enter('connect')));
  const cancel = (): void => void request.destroy(new ConnectionError('the request timed out'));
  const timer = setTimeout(cancel, timeoutMs);
  signal.addEventListener('abort', cancel);
  if (signal.aborted) cancel();
  try {
    const [{ statusCode }, socket] = await once(request.end(), 'connect');
    socket.on('error', () => undefined); // undici adds its own listeners later
    if (statusCode >= 200 && statusCode < 300) return socket.setNoDelay(true);
    socket.destroy();
    if (statusCode === 407) enter('proxy');
    throw new ConnectionError(`status ${statusCode}`);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', cancel);
  }
}
