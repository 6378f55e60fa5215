import { types } from 'node:util';
import type { Dead } from '../../core/transport/publish-outcome.js';
import { type CustomValue, invalidEncoding } from '../../formats/encoding/custom-message.js';

/** Nest's clients have no common place for headers, so the encoded value has to carry the event id itself. */
export function toCustomPacket(value: unknown, eventId: string, client: object): CustomValue | Dead {
  const record: Record<string, unknown> = Object(value);
  // ClientKafka treats such an object as a record and drops its other properties.
  const isKafkaRecord = 'subscribeToResponseOf' in client && ('key' in record || 'value' in record);
  if (contains(isKafkaRecord ? [record.key, record.value, record.headers] : value, eventId)) return { value };
  return invalidEncoding('a value that contains envelope.id, in its data or its record headers');
}

function contains(value: unknown, id: string): boolean {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return value.includes(id);
  if (typeof value !== 'object' || value === null) return false;
  return (types.isMap(value) ? [...value.values()] : Object.values(value)).some((member) => contains(member, id));
}
