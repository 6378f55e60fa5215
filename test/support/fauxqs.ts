import { buildApp } from 'fauxqs';
import type { BrokerServer } from './broker-server.js';

/** The package's own `startFauxqs()` listens on every interface. */
export async function startLocalFauxqs(): Promise<Omit<BrokerServer, 'restart'>> {
  const app = buildApp({ logger: false });
  return { url: await app.listen({ port: 0, host: '127.0.0.1' }), stop: () => app.close() };
}
