import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BrokerServer, startBrokerServer } from './broker-server.js';
import { startLocalFauxqs } from './fauxqs.js';
import { installedServer } from './installed-server.js';

/** Both emulators keep their queues in memory, so they cannot be restarted. */
export type SqsEmulator = Omit<BrokerServer, 'restart'>;

const elasticmq = installedServer('elasticmq');

export const mayLackElasticmq = elasticmq.mayLack;

/** Accepts any credentials. Like AWS, and unlike fauxqs, it returns several messages of a FIFO group in one response. */
export function startElasticmq(): Promise<SqsEmulator> {
  return startBrokerServer('http', 'java', (port, directory) => {
    const file = join(directory, 'elasticmq.conf');
    const settings = [
      'include classpath("application.conf")',
      `node-address { host = "127.0.0.1", port = ${port} }`,
      `rest-sqs { bind-hostname = "127.0.0.1", bind-port = ${port}, sqs-limits = strict }`,
      'rest-stats.enabled = false',
    ];
    writeFileSync(file, settings.join('\n'));
    const jvm = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', `-Dconfig.file=${file}`];
    return { args: [...jvm, '-cp', join(elasticmq.folder(), '*'), 'org.elasticmq.server.Main'] };
  });
}

export const SQS_EMULATORS = [
  { name: 'fauxqs', mayLack: false, start: startLocalFauxqs },
  { name: 'ElasticMQ', mayLack: mayLackElasticmq, start: startElasticmq },
] as const;
