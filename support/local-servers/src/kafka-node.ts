import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type JavaProcess, runJava, startJava } from './java-process.js';

const LOGGING = [
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
  '-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info',
];

export type KafkaProperties = Readonly<Record<string, string | number | boolean>>;

/** One Kafka process, which is both a broker and a KRaft controller. Its data survives a restart. */
export class KafkaNode {
  #java: JavaProcess | undefined;
  readonly #file: string;

  constructor(
    readonly id: number,
    private readonly jars: string,
    private readonly folder: string,
  ) {
    this.#file = join(folder, 'server.properties');
  }

  async format(clusterId: string, properties: KafkaProperties): Promise<void> {
    const all = { ...properties, 'node.id': this.id, 'log.dirs': join(this.folder, 'data') };
    const lines = Object.entries(all).map(([name, value]) => `${name}=${value}\n`);
    await mkdir(this.folder);
    await writeFile(this.#file, lines.join(''));
    await runJava(this.jars, ['kafka.tools.StorageTool', 'format', `--cluster-id=${clusterId}`, '-c', this.#file]);
  }

  /** Resolves when the broker accepts requests, which needs a majority of the nodes. */
  async start(): Promise<void> {
    if (this.#java !== undefined) return;
    this.#java = startJava(this.jars, [...LOGGING, 'kafka.Kafka', this.#file]);
    await this.#java.waitForLine(/Kafka Server started/);
  }

  /** Controlled shutdown: the broker hands over its partitions first. */
  async stop(): Promise<void> {
    await this.#java?.end('SIGTERM');
    this.#java = undefined;
  }

  async kill(): Promise<void> {
    await this.#java?.end('SIGKILL');
    this.#java = undefined;
  }
}
