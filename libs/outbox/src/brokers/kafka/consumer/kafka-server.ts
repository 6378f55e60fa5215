import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { bodyOf, headerTexts, SECOND_ID_HEADER, withoutCopies } from '../../../formats/message.js';

export interface KafkaPosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: string;
}

export interface KafkaCrash {
  readonly error: unknown;
  /** Whether KafkaJS restarts the consumer. */
  readonly restart: boolean;
}

/** The used members of a KafkaJS consumer. */
export interface KafkaConsumer {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  subscribe(subscription: { topics?: unknown[]; topic?: unknown; fromBeginning?: boolean }): Promise<void>;
  commitOffsets(offsets: KafkaPosition[]): Promise<void>;
  seek(position: KafkaPosition): void;
  pause(partitions: { topic: string; partitions: number[] }[]): void;
  resume(partitions: { topic: string; partitions: number[] }[]): void;
  on(event: 'consumer.crash', listener: (event: { payload: KafkaCrash }) => void): unknown;
  on(event: 'consumer.heartbeat' | 'consumer.group_join', listener: () => void): unknown;
}

/** The used members of the argument of KafkaJS's `eachMessage`. */
export interface KafkaDelivery {
  readonly topic: string;
  readonly partition: number;
  readonly message: KafkaRecord & { readonly offset: string };
  /** Does nothing unless `heartbeatInterval` has passed since the last heartbeat. */
  heartbeat(): Promise<void>;
}

/** The used members of Nest's `ServerKafka`. */
export interface KafkaServer {
  readonly groupId: string;
  readonly parser?: KafkaParser | null;
  readonly consumer: KafkaConsumer | null;
  readonly options: {
    readonly run?: { readonly autoCommit?: boolean };
    readonly subscribe?: { readonly fromBeginning?: boolean };
    readonly consumer?: {
      readonly heartbeatInterval?: number;
      readonly sessionTimeout?: number;
      readonly rebalanceTimeout?: number;
      readonly maxWaitTimeInMs?: number;
      readonly retry?: { restartOnFailure?(error: unknown): Promise<boolean> };
    };
  };
  /** Subscribes to the topics of all handlers and starts consuming. */
  bindEvents(consumer: KafkaConsumer): Promise<void>;
  handleMessage(delivery: KafkaDelivery): Promise<unknown>;
  close(): Promise<void>;
}

export interface KafkaRecord {
  readonly key?: unknown;
  readonly value: unknown;
  readonly headers?: Readonly<Record<string, unknown>>;
}

export interface KafkaParser {
  parse(record: KafkaRecord): KafkaRecord;
}

/** Maps a parsed record to its original. The snapshot `parsed` reveals what a custom deserializer has replaced. */
const ORIGINALS = new WeakMap<KafkaRecord, { readonly original: KafkaRecord; readonly parsed: KafkaRecord }>();

const PARSE_ERRORS = new WeakMap<KafkaRecord, unknown>();

/** Why the parser refused a record, if it did. Nest then skips the record. */
export function parseErrorOf(record: KafkaRecord): unknown {
  return PARSE_ERRORS.get(record);
}

/** Keeps unparsed records: Nest parses JSON values and headers, which rounds numbers and replaces invalid UTF-8. */
export function keepOriginalRecords(parser: KafkaParser): void {
  wrapRequiredMethod(parser, 'parse', (parse) => (...args) => {
    const [original] = args;
    try {
      const parsed = parse(...args);
      ORIGINALS.set(parsed, { original, parsed: { value: parsed.value, headers: { ...parsed.headers } } });
      return parsed;
    } catch (error) {
      PARSE_ERRORS.set(original, error);
      throw error;
    }
  });
}

/** The headers and body as they were sent, except for those that a custom deserializer has replaced. */
export function contentOf(record: KafkaRecord): { headers: Record<string, string>; body: Buffer } {
  const { original = record, parsed = record } = ORIGINALS.get(record) ?? {};
  const entries = Object.entries(record.headers ?? {}).map(([name, value]) => {
    const sent = withoutCopies(original.headers?.[name]);
    return [name, value === parsed.headers?.[name] && Buffer.isBuffer(sent) ? sent : value];
  });
  const headers = headerTexts({
    // Debezium sends the aggregate id as the key.
    aggregateId: record.headers?.aggregateType === undefined ? undefined : original.key,
    [SECOND_ID_HEADER]: secondId(original.headers?.ce_id ?? original.headers?.id),
    ...Object.fromEntries(entries),
  });
  return { headers, body: bodyOf(record.value === parsed.value ? original.value : record.value) };
}

function secondId(header: unknown): unknown {
  return Array.isArray(header) ? header.find((id) => String(id) !== String(header[0])) : undefined;
}
