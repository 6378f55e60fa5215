import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import type { TenantWebhooks } from 'nestjs-transactional-outbox/webhooks';
import { build } from 'rolldown';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';

export type Version = 'old' | 'new';

export const PATIENT = { timeoutMs: 120_000, intervalMs: 100 };

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Compiles billing-app.ts once. Its `old` copy imports the release's library, and its `new` copy the current build. */
export async function installPrograms(release: string): Promise<Record<Version, string>> {
  // In the repository, so that both copies find Nest and TypeORM.
  await mkdir(pathOf('.tmp'), { recursive: true });
  const folder = await mkdtemp(pathOf('.tmp/billing-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const programs = { old: join(folder, 'old/app.mjs'), new: join(folder, 'app.mjs') };
  await build({
    input: pathOf('billing-app.ts'),
    platform: 'node',
    external: (id) => !/^[./\0]|^@oxc-project/.test(id),
    transform: { decorator: { legacy: true, emitDecoratorMetadata: true } },
    output: { file: programs.new },
  });

  // Node resolves the name of the enclosing package before it looks into node_modules.
  const manifest = { name: 'nestjs-transactional-outbox', exports: { '.': './library.mjs', './*': './library.mjs' } };
  const library = gunzipSync(await readFile(pathOf(`../${release}/library.mjs.gz`)));
  await mkdir(join(folder, 'old'));
  await writeFile(join(folder, 'old/package.json'), JSON.stringify(manifest));
  await writeFile(join(folder, 'old/library.mjs'), library);
  await copyFile(programs.new, programs.old);
  return programs;
}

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
