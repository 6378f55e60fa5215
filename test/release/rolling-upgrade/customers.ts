import { Webhook } from 'standardwebhooks';
import { expect } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import type { RecordedRequest, RecordingServer } from '../../support/recording-server.js';
import type { BillingProcess } from './billing-process.js';
import type { Version } from './programs.js';

export interface Endpoint {
  readonly id: string;
  readonly tenant: string;
  readonly path: string;
  /** It must receive each later invoice of its tenant, and may receive one that was still queued. */
  readonly afterInvoice: number;
  /** Oldest first. A later invoice must not be signed with an earlier secret. */
  readonly secrets: { readonly secret: string; readonly afterInvoice: number }[];
}

export interface Arrival extends RecordedRequest {
  readonly messageId: string;
  readonly invoiceId: number;
  readonly version: string;
  readonly status: number;
}

interface Refusal {
  readonly path: string;
  readonly version: Version;
  /** Set when the message arrives. */
  messageId?: string;
}

/** The customers' side: their endpoints, the secrets that they were given, and the requests that they received. */
export class Customers {
  readonly endpoints: Endpoint[] = [];
  private readonly arrivals: Arrival[] = [];
  private readonly apiKeys = new Map<string, string>();
  private readonly refusals: Refusal[] = [];

  constructor(
    private readonly database: TestDatabase,
    private readonly receiver: RecordingServer,
  ) {
    receiver.answerWith((request) => {
      const arrival = {
        ...request,
        messageId: String(request.headers['webhook-id']),
        invoiceId: Number(JSON.parse(String(request.body)).data.invoiceId),
        version: String(request.headers['x-version']),
      };
      const status = this.statusFor(arrival);
      this.arrivals.push({ ...arrival, status });
      // The delay keeps requests in flight when a process is stopped.
      return { status, delayMs: 30 };
    });
  }

  /** @param apiKey is stored as a header of the endpoint, which responds 401 without it. */
  async register(app: BillingProcess, tenant: string, apiKey?: string): Promise<Endpoint> {
    const path = `/${tenant}/${this.endpoints.length}`;
    if (apiKey !== undefined) this.apiKeys.set(path, apiKey);
    const headers = apiKey === undefined ? undefined : { 'x-api-key': apiKey };
    const { id, secret } = await app.call(tenant, 'create', { url: this.receiver.url + path, headers });
    const afterInvoice = await this.lastInvoiceId();
    const endpoint = { id, tenant, path, afterInvoice, secrets: [{ secret, afterInvoice: 0 }] };
    this.endpoints.push(endpoint);
    return endpoint;
  }

  async rotateSecret(app: BillingProcess, { tenant, id, secrets }: Endpoint): Promise<void> {
    const { secret } = await app.call(tenant, 'rotateSecret', id, { overlapMs: 0 });
    secrets.push({ secret, afterInvoice: await this.lastInvoiceId() });
  }

  /** Responds 500 to the next message from this version, until the other version sends it. */
  refuseNext({ path }: Endpoint, version: Version): Refusal {
    const refusal = { path, version };
    this.refusals.push(refusal);
    return refusal;
  }

  arrivalsAt({ path }: Endpoint): Arrival[] {
    return this.arrivals.filter(({ url }) => url === path);
  }

  acceptedAt(endpoint: Endpoint): Arrival[] {
    return this.arrivalsAt(endpoint).filter(({ status }) => status === 204);
  }

  /** Includes invoices that have not committed. */
  async lastInvoiceId(): Promise<number> {
    const [row] = await this.database.query('select last_value from invoice_id_seq');
    return Number(row?.last_value);
  }

  async expectExactlyTheirInvoices(): Promise<void> {
    for (const endpoint of this.endpoints) {
      const rows = await this.database.query('select id from invoice where tenant = $1', [endpoint.tenant]);
      const committed = rows.map(({ id }) => Number(id));
      const accepted = this.acceptedAt(endpoint).map(({ invoiceId }) => invoiceId);
      const arrived = this.arrivalsAt(endpoint).map(({ invoiceId }) => invoiceId);
      const missing = committed.filter((id) => id > endpoint.afterInvoice && !accepted.includes(id));
      const unexpected = arrived.filter((id) => !committed.includes(id));
      expect({ missing, unexpected }, endpoint.path).toEqual({ missing: [], unexpected: [] });
    }
  }

  /** An invoice has one message for each endpoint, with its own id and the same body in every attempt. */
  expectStableMessages(): void {
    const count = (keyOf: (arrival: Arrival) => string): number => new Set(this.arrivals.map(keyOf)).size;
    const messages = count(({ url, invoiceId }) => `${url} ${invoiceId}`);
    const ids = count(({ messageId }) => messageId);
    const contents = count(({ url, messageId, body }) => `${url} ${messageId} ${body}`);
    expect({ ids, contents }).toEqual({ ids: messages, contents: messages });
  }

  expectValidSignatures(): void {
    for (const endpoint of this.endpoints) {
      for (const { invoiceId, messageId, version, headers, body } of this.arrivalsAt(endpoint)) {
        const oldestValid = endpoint.secrets.findLastIndex(({ afterInvoice }) => invoiceId > afterInvoice);
        const secrets = endpoint.secrets.slice(oldestValid);
        const sentAt = new Date(Number(headers['webhook-timestamp']) * 1000);
        const valid = secrets.map(({ secret }) => new Webhook(secret).sign(messageId, sentAt, body));
        const subject = `the signature of the ${version} version for invoice ${invoiceId} at ${endpoint.path}`;
        expect(headers['webhook-signature'], subject).toBeOneOf(valid);
      }
    }
  }

  private statusFor({ url, headers, version, messageId }: Omit<Arrival, 'status'>): number {
    if (headers['x-api-key'] !== this.apiKeys.get(url)) return 401;
    const isFirstAttempt = !this.arrivals.some((earlier) => earlier.messageId === messageId);
    for (const refusal of this.refusals) {
      if (refusal.path !== url || refusal.version !== version) continue;
      if (isFirstAttempt) refusal.messageId ??= messageId;
      if (refusal.messageId === messageId) return 500;
    }
    return 204;
  }
}
