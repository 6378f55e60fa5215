// The examples import this package and so the whole library, which would otherwise load within a test's timeout.
import 'order-events';
import { inspect } from 'node:util';
import type { MicroserviceOptions } from '@nestjs/microservices';
import type { Transport } from 'nestjs-transactional-outbox';
import { expect, onTestFinished, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../core/transport/transport-events.js';
import { loadExample, sectionOf } from './load-example.js';

interface Exports {
  readonly transport: Transport;
  readonly consumer: MicroserviceOptions;
}

/** Loads an example of a page in docs/transports. The variables stay set until the test ends. */
export function loadWith<More>(
  page: string,
  heading: string,
  variables: Readonly<Record<string, string>>,
): Promise<Exports & More> {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  return loadExample(`transports/${page}`, heading);
}

/** The arguments of each command under "Permissions". */
export function permissionCommands(page: string): string[][] {
  const script = /```sh\n(.*?)\n```/s.exec(sectionOf(`transports/${page}`, 'Permissions'))?.[1] ?? '';
  return script
    .replace(/\\\n|['"]/g, '')
    .split('\n')
    .map((line) => line.split(/ +/).slice(1));
}

/** Publishes an order and closes the transport. Returns the outcome as text, and fails if it or its cause contains "s3cret". */
export async function publishAndClose(transport: Transport): Promise<string> {
  const payload = { orderId: '0198c0de-0000-7000-8000-000000000001', amountCents: 100 };
  const outcome = await publishOne(transport, outgoingEvent({ payload }));
  await transport.close?.();
  expect(inspect(outcome, { showHidden: true, depth: 6 })).not.toContain('s3cret');
  return 'error' in outcome ? `${outcome.kind}: ${outcome.error}` : outcome.kind;
}
