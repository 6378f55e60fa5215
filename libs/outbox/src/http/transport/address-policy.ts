import type { LookupAddress } from 'node:dns';
import { isIP, isIPv4, isIPv6, type LookupFunction } from 'node:net';
import ipaddr from 'ipaddr.js';
import { ConfigurationError, OutboxError } from '../../core/support/errors.js';

type Address = ipaddr.IPv4 | ipaddr.IPv6;
type Range = [Address, number];

/** Decides which addresses may be connected to: public unicast ones, and those that the operator allowed. */
export class AddressPolicy {
  readonly #hosts = new Set<string>();
  readonly #ranges: Range[] = [];

  /** @throws ConfigurationError when an entry is not a host name, address or CIDR range. */
  constructor(allow: readonly string[]) {
    for (const entry of allow) {
      const range = parseRange(entry);
      if (range !== undefined) this.#ranges.push(range);
      else this.#hosts.add(requireHostName(entry));
    }
  }

  /** An allowed host name may resolve to any address. */
  allowsHost(hostname: string): boolean {
    return this.#hosts.has(hostname);
  }

  /** False for text that is not an IP address. */
  allowsAddress(text: string): boolean {
    const address = parseAddress(text);
    if (address === undefined) return false;
    const inner = unwrapAddress(address);
    return isPublicAddress(inner) || this.#ranges.some((range) => isWithin(address, range) || isWithin(inner, range));
  }
}

function isWithin(address: Address, range: Range): boolean {
  return address.kind() === range[0].kind() && address.match(range);
}

/** Accepts IPv4 only in four decimal parts, because ipaddr.js would read `10/8` as 0.0.0.10/8. */
function parseRange(entry: string): Range | undefined {
  const bits = { 0: undefined, 4: 32, 6: 128 }[isIP(entry)];
  const cidr = bits === undefined ? entry : `${entry}/${bits}`;
  const isRange = ipaddr.IPv4.isValidCIDRFourPartDecimal(cidr) || ipaddr.IPv6.isValidCIDR(cidr);
  return isRange ? ipaddr.parseCIDR(cidr) : undefined;
}

/** Normalizes the name with the URL parser, because it is compared with `URL.hostname`. */
function requireHostName(entry: string): string {
  const text = `http://${entry}/`;
  const hostname = URL.canParse(text) ? new URL(text).hostname : '';
  if (hostname === '' || /[*/?#@:\\\s]/.test(entry) || isIP(hostname) !== 0) {
    throw new ConfigurationError(
      `HttpTransport: ssrfGuard.allow contains ${JSON.stringify(entry)}, which is not a host name, address or CIDR range. Wildcards, ports and URLs are not supported.`,
    );
  }
  return hostname;
}

const NOT_PUBLIC = 'it resolves to an address that is not public. Add it to ssrfGuard.allow to permit it.';

/**
 * The URL is invalid or resolves to an address that the SSRF guard blocks. The message, which never contains the URL,
 * appears in a dead letter or in a ConfigurationError at startup.
 *
 * What to do: correct the `url` option, or add an intended internal address to `ssrfGuard.allow`. Then redrive the dead
 * letters.
 */
export class TargetRefusedError extends OutboxError {
  constructor(problem: string) {
    super(`the URL is not allowed: ${problem}`, { code: 'OUTBOX_TARGET_REFUSED' });
  }
}

/**
 * Reads a URL as WHATWG does, which turns `2130706433` and `0x7f.1` into the address they mean, and rejects forbidden
 * URLs. The addresses of a host name are checked by `guardedLookup`, when the socket connects.
 *
 * @throws TargetRefusedError
 */
export function parseTarget(text: string, addressPolicy: AddressPolicy | undefined): URL {
  if (!URL.canParse(text)) throw new TargetRefusedError('it is not an absolute URL.');
  const url = new URL(text);
  if (url.protocol !== 'http:' && url.protocol !== 'https:') {
    throw new TargetRefusedError('its scheme is neither http: nor https:.');
  }
  if (url.username !== '' || url.password !== '') {
    throw new TargetRefusedError('it contains credentials. Move them to the "headers" option.');
  }
  const literal = url.hostname.replace(/^\[|\]$/g, '');
  if (isIP(literal) !== 0 && addressPolicy?.allowsAddress(literal) === false) throw new TargetRefusedError(NOT_PUBLIC);
  return url;
}

/**
 * A DNS lookup that fails unless the policy allows every address. The socket connects to the addresses that were
 * checked, which prevents DNS rebinding.
 */
export function guardedLookup(resolve: LookupFunction, policy: AddressPolicy): LookupFunction {
  return (hostname, options, callback) => {
    resolve(hostname, { ...options, all: true }, (error, found) => {
      if (error !== null && error !== undefined) return callback(error, '');
      const addresses = typeof found === 'string' ? [asLookupAddress(found)] : found;
      const [first] = addresses;
      if (first === undefined) return callback(noAddressError(), '');
      if (!policy.allowsHost(hostname) && !addresses.every(({ address }) => policy.allowsAddress(address))) {
        return callback(new TargetRefusedError(NOT_PUBLIC), '');
      }
      if (options.all === true) return callback(null, addresses);
      return callback(null, first.address, first.family);
    });
  };
}

/** A resolver may ignore `all` and return one address. */
function asLookupAddress(address: string): LookupAddress {
  return { address, family: isIP(address) };
}

function noAddressError(): NodeJS.ErrnoException {
  return Object.assign(new Error('the host name has no address'), { code: 'ENODATA' });
}

/** The only range that IANA allocates for global unicast. It also excludes forms such as `::127.0.0.1`. */
const GLOBAL_IPV6 = ipaddr.IPv6.parseCIDR('2000::/3');
/** The well-known NAT64 prefix (RFC 6052): the last four bytes are where the packet really goes. */
const NAT64 = ipaddr.IPv6.parseCIDR('64:ff9b::/96');
/** Azure's platform endpoint hands out machine secrets on an address that counts as public. */
const AZURE_PLATFORM = '168.63.129.16';

/** Reads what a resolver or the URL parser writes; undefined for anything else. A zone (`%eth0`) does not matter here. */
function parseAddress(text: string): Address | undefined {
  if (isIPv4(text)) return ipaddr.IPv4.parse(text);
  if (!isIPv6(text)) return undefined;
  // Normalize with the URL parser, because ipaddr.js mistakes the old form `::8.8.8.8` for an IPv4-mapped address.
  const { hostname } = new URL(`http://[${text.replace(/%.*$/, '')}]/`);
  return ipaddr.IPv6.parse(hostname.slice(1, -1));
}

/** The IPv4 address that an IPv4-mapped, NAT64 or 6to4 address leads to; any other address as it is. */
function unwrapAddress(address: Address): Address {
  if (!(address instanceof ipaddr.IPv6)) return address;
  const bytes = address.toByteArray();
  if (address.isIPv4MappedAddress() || address.match(NAT64)) return new ipaddr.IPv4(bytes.slice(12));
  if (address.range() === '6to4') return new ipaddr.IPv4(bytes.slice(2, 6));
  return address;
}

/** Expects the result of `unwrapAddress`. */
function isPublicAddress(address: Address): boolean {
  if (address.range() !== 'unicast') return false;
  return address instanceof ipaddr.IPv6 ? address.match(GLOBAL_IPV6) : address.toString() !== AZURE_PLATFORM;
}
