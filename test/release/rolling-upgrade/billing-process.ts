import type { TenantWebhooks } from 'nestjs-transactional-outbox/webhooks';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { PATIENT, type Version } from './programs.js';

/** A running billing-app.ts, and the client of its routes. */
export class BillingProcess {
  private constructor(
    readonly version: Version,
    readonly child: ChildProgram,
    private readonly url: string,
  ) {}

  static async start(version: Version, program: string, env: Record<string, string>): Promise<BillingProcess> {
    const child = startChild(program, { env: { ...env, VERSION: version, NO_COLOR: '1' } });
    onTestFinished(() => child.kill('SIGKILL'));
    onTestFailed(() => void process.stderr.write(`The ${version} process:\n${child.lines.slice(-30).join('\n')}\n`));
    const line = await child.waitForLine(/^ready /, PATIENT.timeoutMs);
    return new BillingProcess(version, child, line.slice('ready '.length));
  }

  /** @returns the id of the invoice. */
  pay(payment: { readonly tenant: string; readonly failsOn?: Version }): Promise<number> {
    return this.post('payments', payment);
  }

  stopPaying(): Promise<void> {
    return this.post('payments/stop', {});
  }

  /** Calls a method of `endpoints.of(tenant)` in the process. Dates arrive as strings. */
  call<Method extends keyof TenantWebhooks>(
    tenant: string,
    method: Method,
    ...args: Parameters<TenantWebhooks[Method]>
  ): Promise<Awaited<ReturnType<TenantWebhooks[Method]>>> {
    return this.post(`tenants/${tenant}/${method}`, args);
  }

  async stop(): Promise<void> {
    await this.child.kill('SIGTERM');
    // After a clean shutdown, Nest ends the process with the same signal.
    expect(this.child.exitCode, `the exit code of the ${this.version} process`).toBeUndefined();
  }

  private async post<Result>(path: string, body: object): Promise<Result> {
    const response = await fetch(`${this.url}/${path}`, {
      method: 'POST',
      // On a busy machine, the server can close an idle connection just as it is reused.
      headers: { 'content-type': 'application/json', connection: 'close' },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} failed in the ${this.version} process: ${text}`);
    return JSON.parse(text || 'null');
  }
}
