import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BrokerServer, findBroker, startBrokerServer } from './broker-server.js';

const { program, mayLack } = findBroker('NATS', 'nats-server');

export const mayLackNatsServer = mayLack;

/** JetStream writes a message into its file before it acknowledges it, so streams in files survive that it is killed. */
export function startNatsServer(configuration: object | string = {}): Promise<BrokerServer> {
  return startBrokerServer('nats', program, (port, directory) => {
    const file = join(directory, 'nats.conf');
    const text =
      typeof configuration === 'string'
        ? `listen: "127.0.0.1:${port}"\n${configuration}`
        : JSON.stringify({ host: '127.0.0.1', port, ...configuration }, undefined, 2);
    writeFileSync(file, text);
    return { args: ['-c', file, '-js', '-sd', directory] };
  });
}
