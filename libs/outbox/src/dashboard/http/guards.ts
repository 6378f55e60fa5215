import {
  type CanActivate,
  type ExecutionContext,
  ForbiddenException,
  Inject,
  Injectable,
  type Type,
} from '@nestjs/common';
import { type PlatformResponse, rewriteStatus } from '../../core/support/rewrite-status.js';
import type { OutboxDashboardOptions, ResolvedDashboardOptions } from '../dashboard-options.js';
import { OPTIONS } from '../dashboard-services.js';
import { PageController } from './page.controller.js';
import type { Replies } from './replies.js';

/** The part of a request that Express and Fastify share. */
interface Incoming {
  readonly method: string;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

/**
 * Prevents cross-site request forgery. A form cannot set the required header or content type. A cross-origin script
 * that sets them is recognized by Sec-Fetch-Site or Origin, even if the application allows its preflight.
 */
@Injectable()
export class SameOriginGuard implements CanActivate {
  constructor(@Inject(OPTIONS) private readonly options: ResolvedDashboardOptions) {}

  canActivate(context: ExecutionContext): boolean {
    const { method, headers } = context.switchToHttp().getRequest<Incoming>();
    const isRead = method === 'GET' || method === 'HEAD';
    if (!isRead) requireChangeHeaders(headers);
    const site = headers['sec-fetch-site'];
    if (site !== undefined) {
      if (site === 'same-origin' || (isRead && site === 'none')) return true;
      throw new ForbiddenException('Cross-site requests are not allowed. Use the dashboard page.');
    }
    if (this.isAllowedOrigin(headers)) return true;
    throw new ForbiddenException(
      'Origin and Host differ. Use the dashboard page; behind a proxy that replaces Host, add its origin to "allowedOrigins".',
    );
  }

  /** The fallback when Sec-Fetch-Site is missing. Clients other than browsers send no Origin. */
  private isAllowedOrigin({ origin, host }: Incoming['headers']): boolean {
    if (origin === undefined) return true;
    if (typeof origin !== 'string' || !URL.canParse(origin)) return false;
    return this.options.allowedOrigins.includes(origin) || new URL(origin).host === host;
  }
}

function requireChangeHeaders(headers: Incoming['headers']): void {
  if (headers['x-outbox-dashboard'] !== '1') {
    throw new ForbiddenException('A change needs the header "x-outbox-dashboard: 1".');
  }
  const contentType = String(headers['content-type'] ?? '');
  if (!/^application\/json\s*(;|$)/i.test(contentType)) {
    throw new ForbiddenException('A change needs the content type application/json.');
  }
}

/** Prepares the dashboard's requests before the application's global guards run. It makes no access decision. */
export class PrepareRequestGuard implements CanActivate {
  constructor(
    private readonly controllers: readonly Type[],
    private readonly replies: Replies,
    private readonly login: OutboxDashboardOptions['login'],
  ) {}

  canActivate(context: ExecutionContext): boolean {
    if (!this.controllers.includes(context.getClass())) return true;
    const http = context.switchToHttp();
    const response = http.getResponse<PlatformResponse>();
    if (this.login === 'bearer') {
      passwordToBearer(http.getRequest().headers);
      this.replies.offerLogin(response);
    }
    const isPage = context.getClass().prototype instanceof PageController;
    // A browser prompts only after a 401, and would otherwise keep sending a token that lacks permission.
    const prompts = this.login === 'bearer' && isPage;
    rewriteStatus(response, (status) => {
      const isHiddenError = status < 300 && !this.replies.hasSent(response);
      if (prompts && (isHiddenError || status === 403)) return 401;
      // A filter may serve a login form instead of the page, but a failed change must not appear to succeed.
      return isHiddenError && !isPage ? 500 : status;
    });
    return true;
  }
}

function passwordToBearer(headers: { authorization?: string }): void {
  const encoded = /^Basic (.+)$/i.exec(headers.authorization ?? '')?.[1];
  if (encoded === undefined) return;
  const token = /^[^:]*:\s*(?:Bearer +)?([!-~]+)\s*$/i.exec(Buffer.from(encoded, 'base64').toString())?.[1];
  if (token !== undefined) headers.authorization = `Bearer ${token}`;
}
