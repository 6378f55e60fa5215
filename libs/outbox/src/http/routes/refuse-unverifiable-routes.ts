import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import type { WebhookVerifierOptions } from '../../formats/webhook-verifier.js';

/**
 * Whoever reaches a route can state any fact, unless the sender is verified.
 *
 * @throws ConfigurationError when a guarded route is there, and neither a secret nor the permission to do without.
 */
export function refuseUnverifiableRoutes(
  routes: readonly string[],
  { secrets, requireSignature }: WebhookVerifierOptions,
): void {
  const [route] = routes;
  if (route === undefined || secrets.length > 0 || !requireSignature) return;
  throw new ConfigurationError(
    `${route} receives events over HTTP, and InboxModule has no "secret" to verify them with. Set the Standard Webhooks secret of the senders, or set allowUnsigned: true if only trusted senders can reach this application.`,
  );
}
