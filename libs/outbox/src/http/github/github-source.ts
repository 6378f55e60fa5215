import { verify } from '@octokit/webhooks-methods';
import { memberAt } from '../../core/event/json.js';
import type { InboxSource, SignedSourceOptions, SourceEvent, SourceMessage } from '../../core/inbox/inbox-source.js';
import { checkOptions } from '../../core/support/options.js';
import { parseSourceBody } from '../../formats/message.js';
import { mapped, SIGNED_OPTION_NAMES, secretsOf } from '../../formats/sources.js';

/** GitHub webhooks in either content type, verified with `@octokit/webhooks-methods`. The type is `X-GitHub-Event`. */
export function githubSource(options: SignedSourceOptions): InboxSource {
  checkOptions('githubSource()', options, SIGNED_OPTION_NAMES);
  const secrets = secretsOf('githubSource', options);
  return {
    async verify({ headers, body }) {
      const signature = headers['x-hub-signature-256'] ?? '';
      return (await Promise.all(secrets.map((secret) => verify(secret, body, signature)))).includes(true);
    },
    read: mapped(options, readDelivery, typeOf),
  };
}

function readDelivery(message: SourceMessage): SourceEvent {
  const { headers, body } = message;
  const payload = parseSourceBody(
    body.startsWith('payload=') ? (new URLSearchParams(body).get('payload') ?? '') : body,
  );
  const subject = [memberAt(payload, 'action') ?? null, memberAt(payload, 'repository', 'id') ?? null];
  return {
    id: headers['x-github-delivery'],
    type: typeOf(message),
    payload,
    // Each GitHub App gets its own body under the same delivery id.
    stableContent: [...subject, memberAt(payload, 'installation', 'id')],
    formerStableContent: subject,
    source: 'github',
  };
}

function typeOf({ headers }: SourceMessage): unknown {
  return headers['x-github-event'];
}
