import type { CanActivate, ExecutionContext, Type } from '@nestjs/common';
import { type PlatformResponse, rewriteStatus } from '../../core/support/runtime/rewrite-status.js';
import type { OutboxDashboardOptions } from '../dashboard-options.js';
import { PageController } from './page.controller.js';
import type { Replies } from './replies.js';

/** Prepares the dashboard's requests before the application's global guards run. It makes no access decision. */
export class DashboardEntrance implements CanActivate {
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
