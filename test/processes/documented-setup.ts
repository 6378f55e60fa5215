import type { MicroserviceOptions } from '@nestjs/microservices';
import type { Transport } from 'nestjs-transactional-outbox';

// The variable PAGE names a page of docs/transports. Its code blocks are bundled next to this file by bundle.mjs.

export async function documentedTransport(): Promise<Transport> {
  return (await import(bundled('publishing'))).transport;
}

export async function documentedConsumer(): Promise<MicroserviceOptions> {
  return (await import(bundled('consuming'))).consumer;
}

function bundled(section: string): string {
  return import.meta.url.replace(/[^/]*$/, `${process.env.PAGE}-${section}.js`);
}
