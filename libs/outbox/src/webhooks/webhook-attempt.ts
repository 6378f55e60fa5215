/**
 * Why a message was not delivered. Every reason is safe to show to the customer.
 *
 * - `status`: the response had a status other than 2xx.
 * - `address`: the host name is unknown, or the URL is not allowed.
 * - `connection`, `tls`: no connection, or no secure one, could be made.
 * - `timeout`, `incomplete`: the response was late, or broke off.
 * - `sender`: the fault is the application's, such as its proxy or its keys.
 * - `disabled`, `unsubscribed`: no request was made, because of the endpoint's settings.
 * - `unknown`: the cause was not recorded.
 */
export type WebhookFailureReason =
  | 'status'
  | 'address'
  | 'connection'
  | 'tls'
  | 'timeout'
  | 'incomplete'
  | 'sender'
  | 'disabled'
  | 'unsubscribed'
  | 'unknown';

/** One attempt to send a message. */
export interface WebhookAttempt {
  readonly at: Date;
  /** Undefined if it was not recorded. */
  readonly durationMs?: number;
  /** The HTTP status, if there was a response. */
  readonly status?: number;
  /** Undefined if the attempt succeeded. */
  readonly reason?: WebhookFailureReason;
  /** The reason in words. */
  readonly error?: string;
  /** The start of the response's body, with the option `keepResponseBytes`. Escape it before you display it. */
  readonly response?: string;
}

export interface Failure {
  readonly reason: WebhookFailureReason;
  readonly status?: number;
}

const TEXTS: Readonly<Record<Exclude<WebhookFailureReason, 'status'>, string>> = {
  // One text for an unknown and an internal name, so that a customer cannot list the internal ones.
  address: 'the address is unknown, not public or not allowed.',
  connection: 'the server cannot be reached.',
  tls: "the TLS handshake failed. Check the server's certificate.",
  timeout: 'the request timed out.',
  incomplete: 'the connection ended without a complete response.',
  sender: 'the sender had a problem of its own.',
  disabled: 'the endpoint is disabled.',
  unsubscribed: 'the endpoint no longer receives this type.',
  unknown: 'the request failed.',
};

export function describeFailure({ reason, status }: Failure): string {
  return reason === 'status' ? `the server responded ${status}.` : TEXTS[reason];
}

/** The first that matches applies. Only texts are stored, so they cannot be told apart by a code. */
const STORED_ERRORS: readonly (readonly [RegExp, WebhookFailureReason])[] = [
  [/the endpoint is disabled\.$/, 'disabled'],
  [/no longer receives this type\.$/, 'unsubscribed'],
  [/the endpoint could not be loaded|the "headers" function/, 'sender'],
  [/ENOTFOUND|EAI_|not resolved|not public|ssrfGuard|does not use HTTPS/, 'address'],
  [/ proxy /, 'unknown'],
  [/timed out/, 'timeout'],
  [/SSL|TLS| certificate/, 'tls'],
  [/cannot be reached/, 'connection'],
  [/did not respond|was incomplete/, 'incomplete'],
];

/** For a failure without a logged attempt. The error that the outbox has stored is for operators, so none of its text is passed on. */
export function readStoredError(error: string): Failure {
  const status = /(?:^|: )(?:the server|https?:\/\/\S+) responded (\d{3})(?:\.| with )/.exec(error)?.[1];
  if (status !== undefined) return { reason: 'status', status: Number(status) };
  return { reason: STORED_ERRORS.find(([pattern]) => pattern.test(error))?.[1] ?? 'unknown' };
}
