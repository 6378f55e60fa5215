import {
  type CloudEvent,
  cloudEventToReceivedEvent,
  InvalidCloudEventError,
  requireCloudEvent,
} from '../core/event/cloud-event.js';
import type { ReceivedEvent } from '../core/event/envelope.js';
import { InboxRefusedError } from '../core/support/errors.js';
import { decodeBody, isJson, mediaTypeOf, parseBody } from './message.js';

const STRUCTURED = 'application/cloudevents';
const BATCH = 'application/cloudevents-batch';

/** A message before it is parsed, from any protocol. */
export interface ReceivedMessage {
  /** Lower case, without parameters; empty if the message has no content type. */
  readonly mediaType: string;
  readonly body: string;
  /** Where binary mode has its attributes, for error messages: `ce- headers`. */
  readonly attributeLocation: string;
  /** The binary-mode attributes by name; empty if there are none. */
  attributes(): Readonly<Record<string, string>>;
}

/**
 * Reads a CloudEvent 1.0 in structured or binary mode, whatever protocol it came by.
 *
 * @throws InboxRefusedError 400 if the message is not a CloudEvent, 422 for batches and binary data.
 */
export function readCloudEvent(message: ReceivedMessage): ReceivedEvent {
  const { mediaType, body } = message;
  if (mediaType.startsWith(BATCH)) {
    throw new InboxRefusedError('batches of events are not supported. Send each event separately.', 422);
  }
  return mediaType.startsWith(STRUCTURED)
    ? readStructuredEvent(parseBody(body))
    : readAttributes(binaryModeEvent(message));
}

/** Reads an event in structured mode that is already parsed. */
export function readStructuredEvent(event: unknown): ReceivedEvent {
  return readAttributes(withDecodedData(structuredAttributes(event)));
}

function readAttributes(attributes: Attributes): ReceivedEvent {
  requireIdentity(attributes);
  return cloudEventToReceivedEvent(validate(attributes));
}

type Attributes = Record<string, unknown>;

/** A member that is null counts as absent (JSON Event Format), except for the data, where it is a value. */
function structuredAttributes(event: unknown): Attributes {
  if (typeof event !== 'object' || event === null || Array.isArray(event)) {
    throw new InboxRefusedError('the body is not a CloudEvent: it is not a JSON object.', 400);
  }
  return Object.fromEntries(Object.entries(event).filter(([name, value]) => value !== null || name === 'data'));
}

/** Decodes JSON in `data_base64`, where some SDKs put all data that they were given as bytes. */
function withDecodedData(attributes: Attributes): Attributes {
  const { data, data_base64: encoded, datacontenttype: type } = attributes;
  if (typeof encoded !== 'string' || data != null || typeof type !== 'string' || !isJson(mediaTypeOf(type)))
    return attributes;
  return { ...attributes, data_base64: undefined, data: parseBody(decodeBody(Buffer.from(encoded, 'base64'))) };
}

function binaryModeEvent(message: ReceivedMessage): Attributes {
  const { mediaType, body } = message;
  const attributes = message.attributes();
  if (Object.keys(attributes).length === 0) {
    throw new InboxRefusedError(
      `the message is not a CloudEvent: it has neither content-type application/cloudevents+json nor ${message.attributeLocation}. For other formats, give the handler a "source".`,
      400,
    );
  }
  if (body === '') return { ...attributes, data: undefined };
  requireJsonType(mediaType);
  return { ...attributes, datacontenttype: mediaType, data: parseBody(body) };
}

function requireIdentity({ id, specversion, data_base64, datacontenttype }: Attributes): void {
  if (typeof id !== 'string' || id === '') {
    throw new InboxRefusedError('the CloudEvent has no "id", or it is not a string.', 400);
  }
  if (specversion !== '1.0') {
    throw new InboxRefusedError('the "specversion" of the CloudEvent is not 1.0.', 400);
  }
  if (data_base64 !== undefined) throw notJson();
  if (typeof datacontenttype === 'string') requireJsonType(mediaTypeOf(datacontenttype));
}

function requireJsonType(mediaType: string): void {
  if (!isJson(mediaType)) throw notJson();
}

function notJson(): InboxRefusedError {
  return new InboxRefusedError('the data of the CloudEvent is not JSON.', 422);
}

function validate(attributes: Attributes): CloudEvent {
  try {
    return requireCloudEvent(attributes);
  } catch (error) {
    if (!(error instanceof InvalidCloudEventError)) throw error;
    throw new InboxRefusedError('the message does not conform to CloudEvents 1.0.', 400, {
      cause: error,
      problems: [error.message],
    });
  }
}
