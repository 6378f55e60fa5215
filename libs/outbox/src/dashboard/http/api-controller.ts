import { BadRequestException, ForbiddenException, Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { bigintAsText } from '../../core/event/json.js';
import { CONDITIONS, ConditionKey } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { DeadLetterFilter } from '../../operations/dead-letters/dead-letter.service.js';
import { parseTime } from '../../operations/input/parse-time.js';
import { InvalidInput, parseCount, parseId, parseIds } from '../../operations/input/typed-text.js';
import { ReplayFilter } from '../../operations/replay/replay.service.js';
import { eventState } from '../../operations/search/event-log.service.js';
import { EventFilter } from '../../operations/search/event-views.js';
import type { ResolvedDashboardOptions } from '../dashboard-options.js';
import { type DashboardServices, OPTIONS, SERVICES } from '../dashboard-services.js';

const LONGEST_TEXT = 255;
export const MOST_IDS = 1000;

/** The fields of every change. `by` is used only without the `operator` option. */
export const CHANGE = ['by', 'reason'] as const;

type AnyFilter = DeadLetterFilter & EventFilter & ReplayFilter;

export class Fields {
  private constructor(private readonly values: Readonly<Record<string, unknown>>) {}

  /** @throws BadRequestException for a non-object or an unknown field, because a typo must not widen a filter. */
  static of(given: unknown, known: readonly string[]): Fields {
    if (typeof given !== 'object' || given === null || Array.isArray(given)) {
      throw new BadRequestException('Send a JSON object, with content-type application/json.');
    }
    const unknown = Object.keys(given).find((name) => !known.includes(name));
    if (unknown !== undefined) {
      throw new BadRequestException(
        `${JSON.stringify(unknown)} is not a known field. Known fields: ${known.join(', ')}.`,
      );
    }
    return new Fields({ ...given });
  }

  /** Like `of`, but rejects an empty condition, which would be read as absent and widen a change or its preview. */
  static ofFilter(given: unknown, conditions: readonly string[], others: readonly string[] = []): Fields {
    const fields = Fields.of(given, [...conditions, ...others]);
    const empty = conditions.find((name) => isBlank(fields.values[name]));
    if (empty !== undefined) throw new BadRequestException(`"${empty}" is empty. Give it a value or omit it.`);
    return fields;
  }

  /** Returns the text as it was sent, because whitespace can be part of an id. Undefined if it is missing or blank. */
  text(name: string, longest = LONGEST_TEXT): string | undefined {
    const value = this.values[name];
    if (value === undefined || value === null || value === '') return undefined;
    if (typeof value !== 'string' || value.length > longest || value.includes('\u0000')) {
      throw new BadRequestException(`"${name}" must be a string of at most ${longest} characters.`);
    }
    return value.trim() === '' ? undefined : value;
  }

  requiredText(name: string, longest = LONGEST_TEXT): string {
    const value = this.text(name, longest);
    if (value === undefined) throw new BadRequestException(`"${name}" is missing.`);
    return value;
  }

  ids(name: string): readonly string[] | undefined {
    const value = this.values[name];
    if (value === undefined) return undefined;
    const texts: readonly unknown[] = Array.isArray(value) ? value : [value];
    const ids = texts.every((text) => typeof text === 'string') ? parseIds(texts, 'any') : [];
    if (ids.length === 0 || ids.length > MOST_IDS) {
      throw new BadRequestException(`"${name}" must be a list of 1 to ${MOST_IDS} ids.`);
    }
    return ids;
  }

  /** The number of a delivery or a parked message. */
  rowId(name: string): string | undefined {
    const text = this.text(name);
    return text && parseId(text, 'row');
  }

  /** Also accepts a string, as sent in a query. */
  wholeNumber(name: string, min: number, max: number): number | undefined {
    const value = this.values[name];
    if (value === undefined || value === null || value === '') return undefined;
    return parsed(name, () => parseCount(typeof value === 'object' ? '' : String(value), min, max));
  }

  requiredNumber(name: string, min: number, max: number): number {
    const value = this.wholeNumber(name, min, max);
    if (value === undefined) throw new BadRequestException(`"${name}" is missing.`);
    return value;
  }

  flag(name: string): boolean {
    const { [name]: value = false } = this.values;
    if (typeof value !== 'boolean') throw new BadRequestException(`"${name}" must be true or false.`);
    return value;
  }

  /** Reads each of these conditions as its type. */
  filter<Key extends ConditionKey & keyof AnyFilter>(keys: readonly Key[]): Pick<AnyFilter, Key> {
    const entries = keys.map((key) => [key, this.condition(key)]);
    return Object.fromEntries(entries);
  }

  private condition(key: ConditionKey): unknown {
    const { type } = CONDITIONS[key];
    if (type === 'time') return this.date(key);
    if (type === 'rowIds' || type === 'eventIds') return this.ids(key);
    const text = this.text(key, key === 'destination' ? 100 : LONGEST_TEXT);
    if (text === undefined) return undefined;
    if (type === 'eventId') return parseId(text, 'event');
    return key === 'state' ? eventState(text) : text;
  }

  date(name: string): Date | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    return parsed(name, () => parseTime(text));
  }
}

/** Splits ids so that each part fits in a request. */
export function inBatches(ids: readonly string[]): string[][] {
  return Array.from({ length: Math.ceil(ids.length / MOST_IDS) }, (_, index) =>
    ids.slice(index * MOST_IDS, (index + 1) * MOST_IDS),
  );
}

function isBlank(value: unknown): boolean {
  return value === null || (typeof value === 'string' && value.trim() === '');
}

function parsed<Value>(name: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (error) {
    throw error instanceof InvalidInput ? new BadRequestException(`"${name}" ${error.message}`) : error;
  }
}

@Injectable()
export class Operator {
  constructor(@Inject(OPTIONS) private readonly options: ResolvedDashboardOptions) {}

  /** Undefined without the `operator` option; the page then prompts for a name. */
  nameOf(request: unknown): string | undefined {
    const { operator } = this.options;
    if (operator === undefined) return undefined;
    const name: unknown = operator(request);
    if (typeof name === 'string' && name.trim() !== '') return name;
    throw new ForbiddenException(
      'The application could not identify you for the audit log, so changes are not allowed.',
    );
  }

  changeOf(request: unknown, fields: Fields): ManualChange {
    return {
      by: this.nameOf(request) ?? fields.requiredText('by', 200).trim(),
      reason: fields.requiredText('reason', 1000).trim(),
    };
  }
}

/** Allows only the dashboard's own files and API, and forbids inline code, framing and form submission. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const HEADERS = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-frame-options': 'DENY',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-resource-policy': 'same-origin',
} as const;

/**
 * Responds through the HTTP adapter, so that an application interceptor that wraps every response cannot break the
 * page. Guards, pipes, filters and interceptors still run.
 */
@Injectable()
export class Replies {
  private readonly sent = new WeakSet<object>();

  constructor(@Inject(HttpAdapterHost) private readonly host: HttpAdapterHost) {}

  json(response: unknown, data: unknown): void {
    this.send(response, 'application/json; charset=utf-8', JSON.stringify(data, bigintAsText), 'no-store');
  }

  file(response: unknown, contentType: string, text: string): void {
    this.send(response, contentType, text, 'private, no-cache');
  }

  /** False when the response comes from an exception filter or interceptor. */
  hasSent(response: object): boolean {
    return this.sent.has(response);
  }

  /** Browsers act on this header only when the status is 401. */
  offerLogin(response: unknown): void {
    this.host.httpAdapter.setHeader(
      response,
      'www-authenticate',
      'Basic realm="Outbox: enter your token as the password"',
    );
  }

  private send(response: unknown, contentType: string, body: string, cacheControl: string): void {
    this.sent.add(Object(response));
    const { httpAdapter } = this.host;
    for (const [name, value] of Object.entries(HEADERS)) httpAdapter.setHeader(response, name, value);
    httpAdapter.setHeader(response, 'cache-control', cacheControl);
    httpAdapter.setHeader(response, 'content-type', contentType);
    httpAdapter.reply(response, body, 200);
  }
}

export abstract class ApiController {
  constructor(
    @Inject(SERVICES) protected readonly services: DashboardServices,
    @Inject(Operator) protected readonly operator: Operator,
    @Inject(Replies) protected readonly replies: Replies,
  ) {}
}
