import type { IncomingMessage } from 'node:http';
import { type CanActivate, type ExecutionContext, ForbiddenException } from '@nestjs/common';

const LOOPBACK_ADDRESS = /^(::1|(::ffff:)?127\.[\d.]+)$/;
const LOCAL_HOST = /^(https?:\/\/)?(([\w-]+\.)*localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])(:\d+)?$/i;
const PROXY_HEADER = /^(forwarded|via|x-forwarded-.+|x-real-ip)$/;

/**
 * Protects a dashboard that has no guard of the application. A proxy on this machine also connects from loopback, so it is
 * recognized by its headers, by the name that the browser has used, or by HTTP/1.0, which nginx sends by default.
 */
export class LocalRequestGuard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    const request = context.switchToHttp().getRequest<IncomingMessage & { readonly raw?: IncomingMessage }>();
    const { socket, headers, httpVersion } = request.raw ?? request;
    const host = String(headers.host ?? headers[':authority']);
    const isDirect = httpVersion !== '1.0' && !Object.keys(headers).some((name) => PROXY_HEADER.test(name));
    const isLocal = LOOPBACK_ADDRESS.test(socket.remoteAddress ?? '') && LOCAL_HOST.test(host);
    if (isDirect && isLocal && LOCAL_HOST.test(headers.origin ?? host)) return true;
    throw new ForbiddenException(
      'The outbox dashboard has no guard, so it responds only to direct requests to localhost from the same machine. Set "guards" in OutboxDashboardModule.forRoot().',
    );
  }
}
