import { mkdirSync, symlinkSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import { type JavaProcess, startJava } from 'local-servers';
import { vi } from 'vitest';
import type { TestDatabase } from './database.js';
import { eventually } from './eventually.js';
import { installedServer } from './installed-server.js';

const CONNECTOR_FILE = new URL('../../docs/guides/debezium-connector.json', import.meta.url);

const kafka = installedServer('kafka');
const debezium = installedServer('debezium');
export const mayLackDebezium = kafka.mayLack || debezium.mayLack;

export type ConnectorSettings = Readonly<Record<string, string | null>>;

/** A standalone Kafka Connect worker with the published connector file. Only the database's address and `settings` are replaced. */
export async function prepareKafkaConnect(
  brokers: readonly string[],
  database: TestDatabase,
  password: string,
  settings: ConnectorSettings = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'outbox-connect-'));
  const address = `http://127.0.0.1:${await findFreePort()}`;
  const connector = JSON.parse(await readFile(CONNECTOR_FILE, 'utf8'));
  const { hostname, port, pathname } = new URL(database.url);
  Object.assign(connector.config, {
    'database.hostname': hostname,
    'database.port': port,
    'database.dbname': pathname.slice(1),
    ...settings,
  });
  const worker = [
    `bootstrap.servers=${brokers.join()}`,
    `listeners=${address}`,
    `plugin.path=${folder}/plugins`,
    'plugin.discovery=service_load',
    `offset.storage.file.filename=${folder}/offsets`,
    'offset.flush.interval.ms=2000',
    'key.converter=org.apache.kafka.connect.json.JsonConverter',
    'value.converter=org.apache.kafka.connect.json.JsonConverter',
    'config.providers=env',
    'config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider',
  ];
  mkdirSync(`${folder}/plugins`);
  symlinkSync(debezium.folder(), `${folder}/plugins/debezium`);
  await writeFile(`${folder}/worker.properties`, worker.join('\n'));
  await writeFile(`${folder}/connector.json`, JSON.stringify(connector));
  let java: JavaProcess | undefined;
  /** @param line a method and a path of the REST API, as in `GET /connectors`. */
  async function request(line: string, body?: ConnectorSettings): Promise<string> {
    const [method, path] = line.split(' ');
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${address}${path}`, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${line}: ${text}`);
    return text;
  }
  const readStatus = (): Promise<string> => request(`GET /connectors/${connector.name}/status`);
  const config: ConnectorSettings = connector.config;
  return {
    config,
    request,
    readStatus,
    output: (): string | undefined => java?.output(),
    /** Resolves with Debezium's version when the task is running. */
    async start(): Promise<string> {
      vi.stubEnv('DEBEZIUM_PASSWORD', password);
      const files = [`${folder}/worker.properties`, `${folder}/connector.json`];
      java = startJava(kafka.folder(), ['org.apache.kafka.connect.cli.ConnectStandalone', ...files]);
      vi.unstubAllEnvs();
      const running = async (): Promise<string> => {
        const status = JSON.parse(await readStatus());
        if (status.tasks?.[0]?.state !== 'RUNNING') throw new Error(JSON.stringify(status));
        return status.connector.version;
      };
      return eventually(running, { timeoutMs: 150_000, intervalMs: 500 }).catch((cause) => {
        throw new Error(`Kafka Connect did not start:\n${java?.output()}`, { cause });
      });
    },
    end: (signal: 'SIGTERM' | 'SIGKILL') => java?.end(signal),
    async close() {
      await java?.end('SIGKILL');
      await rm(folder, { recursive: true, force: true });
    },
  };
}
