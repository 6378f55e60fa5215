import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { findFreePort } from 'embedded-postgres-server';
import { type BrokerServer, findBroker, startBrokerServer, startServer } from './broker-server.js';
import { findProgram } from './find-program.js';
import { installedServer } from './installed-server.js';

// The scripts of the package's own folder: those on the path switch the user.
const FOLDER = '/usr/lib/rabbitmq/bin';
const { mayLack } = findBroker('RabbitMQ', 'rabbitmq-server', FOLDER);

export const mayLackRabbitmqServer = mayLack;
export const rabbitmq4 = installedServer('rabbitmq-4');

export interface RabbitmqServer extends BrokerServer {
  /** Runs `rabbitmqctl` for it. @returns what it writes. */
  ctl(...args: string[]): Promise<string>;
}

/**
 * A node of its own, with a port mapper of its own, which the node would start and leave behind.
 *
 * @param filesFor the contents of files in the node's directory, such as `rabbitmq.conf` and `plugins`.
 */
export async function startRabbitmqServer(
  version: 'system' | '4' = 'system',
  filesFor: (directory: string) => Readonly<Record<string, string>> = () => ({}),
): Promise<RabbitmqServer> {
  const prefix = version === '4' ? rabbitmq4.folder() : undefined;
  const scripts = prefix === undefined ? FOLDER : `${prefix}/lib/rabbitmq/sbin`;
  const erlang = prefix === undefined ? [] : [`${prefix}/bin`];
  const mapperPort = String(await findFreePort());
  const mapper = startServer(findProgram('epmd', ...erlang) ?? 'epmd', ['-port', mapperPort, '-address', '127.0.0.1']);
  const distributionPort = String(await findFreePort());
  const node = `test-${randomUUID()}@localhost`;
  let env: Record<string, string> = {};
  const server = await startBrokerServer('amqp', findProgram('rabbitmq-server', scripts), (port, directory) => {
    for (const [name, text] of Object.entries(filesFor(directory))) writeFileSync(`${directory}/${name}`, text);
    env = {
      HOME: directory,
      PATH: [...erlang, process.env.PATH].join(':'),
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-kernel inet_dist_use_interface {127,0,0,1}',
      ERL_EPMD_PORT: mapperPort,
      RABBITMQ_NODENAME: node,
      RABBITMQ_NODE_IP_ADDRESS: '127.0.0.1',
      RABBITMQ_NODE_PORT: `${port}`,
      RABBITMQ_DIST_PORT: distributionPort,
      RABBITMQ_MNESIA_BASE: `${directory}/mnesia`,
      RABBITMQ_LOG_BASE: directory,
      RABBITMQ_CONFIG_FILE: `${directory}/rabbitmq`,
      RABBITMQ_ENABLED_PLUGINS_FILE: `${directory}/plugins`,
    };
    return { args: [], env };
  });
  return {
    ...server,
    async ctl(...args) {
      const ctl = findProgram('rabbitmqctl', scripts) ?? 'rabbitmqctl';
      const { stdout } = await promisify(execFile)(ctl, ['-n', node, ...args], { env: { ...process.env, ...env } });
      return stdout;
    },
    async stop() {
      await server.stop();
      await mapper.kill('SIGTERM');
    },
  };
}
