import { setImmediate as yieldToEventLoop } from 'node:timers/promises';

/** Together, these two limit the parsed text to about a megabyte. */
const MAX_VALUE_BYTES = 1024;
const MAX_MEMBERS = 1000;
/** Each level costs one pass over the body. */
const MAX_DEPTH = 3;
/** A pass that blocked the event loop for seconds would make RabbitMQ close the connection, and deliver the message again. */
const BYTES_BETWEEN_PAUSES = 1_000_000;

const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_ARRAY = 0x5b;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

type Member = readonly [name: string, json: Buffer];

/** Reads one JSON body, with an empty string, array or object in place of each value that is too large to parse. */
export class JsonOutline {
  /** Whether code has got an omitted string, which it may only have passed on. */
  isTextRead = false;
  /** Whether code has looked inside an omitted array or object. */
  isStructureRead = false;
  private freeMembers = MAX_MEMBERS;

  async read(body: Buffer): Promise<unknown> {
    // Nest passes a body that is not JSON as text.
    const { value } = await this.parse(body, 0).catch(() => ({ value: undefined }));
    return value ?? this.readText();
  }

  /** The value is undefined for omitted text. It is wrapped, because a promise would read its member `then`. */
  private async parse(json: Buffer, depth: number): Promise<{ value: unknown }> {
    const start = json.toString('utf8', 0, MAX_VALUE_BYTES).replace(/^[ \t\r\n]+/, '');
    if (json.length <= MAX_VALUE_BYTES) return { value: JSON.parse(start) };
    const members = start.startsWith('{') && depth < MAX_DEPTH ? await membersOf(json, this.freeMembers) : undefined;
    if (members !== undefined) return { value: await this.toObject(members, depth) };
    if (depth === 0 || start.startsWith('"')) return { value: undefined };
    const value = new Proxy(start.startsWith('[') ? [] : {}, {
      get: (target, key) => this.noteRead(Reflect.get(target, key)),
      has: (target, key) => this.noteRead(Reflect.has(target, key)),
      ownKeys: (target) => this.noteRead(Reflect.ownKeys(target)),
      getOwnPropertyDescriptor: (target, key) => this.noteRead(Reflect.getOwnPropertyDescriptor(target, key)),
    });
    return { value };
  }

  private async toObject(members: readonly Member[], depth: number): Promise<object> {
    this.freeMembers -= members.length;
    const entries: [string, unknown][] = [];
    for (const [name, json] of members) entries.push([name, (await this.parse(json, depth + 1)).value]);
    const object = Object.fromEntries(entries);
    for (const name of Object.keys(object).filter((one) => object[one] === undefined)) {
      Object.defineProperty(object, name, { get: () => this.readText(), set: () => undefined });
    }
    return object;
  }

  private readText(): string {
    this.isTextRead = true;
    return '';
  }

  private noteRead<T>(result: T): T {
    this.isStructureRead = true;
    return result;
  }
}

/** Splits an object into its members. Undefined if it has too many, has no end, or is followed by more text. */
async function membersOf(json: Buffer, limit: number): Promise<Member[] | undefined> {
  const members: Member[] = [];
  for (let start = json.indexOf(OPEN_OBJECT) + 1; members.length < limit;) {
    const colon = await endOfValue(json, start);
    if (json[colon] !== COLON || colon - start > MAX_VALUE_BYTES) return undefined;
    const end = await endOfValue(json, colon + 1);
    members.push([JSON.parse(json.toString('utf8', start, colon)), json.subarray(colon + 1, end)]);
    start = end + 1;
    if (json[end] === CLOSE_OBJECT) return json.subarray(start).every((byte) => byte <= SPACE) ? members : undefined;
  }
  return undefined;
}

/** The position of the colon, comma or brace that follows a name or a value. */
async function endOfValue(json: Buffer, start: number): Promise<number> {
  let depth = 0;
  let isInString = false;
  let isEscaped = false;
  for (let at = start; at < json.length; at += 1) {
    if (at % BYTES_BETWEEN_PAUSES === 0) await yieldToEventLoop();
    const byte = json[at];
    if (isEscaped) isEscaped = false;
    else if (byte === QUOTE) isInString = !isInString;
    else if (isInString) isEscaped = byte === BACKSLASH;
    else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) depth += 1;
    else if (depth === 0 && (byte === COLON || byte === COMMA || byte === CLOSE_OBJECT)) return at;
    else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY) depth -= 1;
  }
  return json.length;
}
