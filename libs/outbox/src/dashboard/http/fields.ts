import { BadRequestException } from '@nestjs/common';
import { parseCount } from '../../operations/input/parse-count.js';
import { parseIds } from '../../operations/input/parse-ids.js';
import { parseTime } from '../../operations/input/parse-time.js';
import { InvalidInput } from '../../operations/input/typed-text.js';

const LONGEST_TEXT = 255;
const MOST_IDS = 1000;

/** The fields of a body or query that was sent; each is read once, as what it must be. */
export class Fields {
  private constructor(private readonly values: Readonly<Record<string, unknown>>) {}

  /** @throws BadRequestException for what is no object, and for a field that is not known: a typing error must not widen a filter. */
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

  /** For a change and its preview. The readers take an empty condition for an absent one, which would widen the change. */
  static ofFilter(given: unknown, conditions: readonly string[], others: readonly string[] = []): Fields {
    const fields = Fields.of(given, [...conditions, ...others]);
    const empty = conditions.find((name) => isBlank(fields.values[name]));
    if (empty !== undefined) throw new BadRequestException(`"${empty}" is empty. Give it a value or omit it.`);
    return fields;
  }

  /** A text, without blanks around it; undefined when it is missing or empty. */
  text(name: string, longest = LONGEST_TEXT): string | undefined {
    const value = this.values[name];
    if (value === undefined || value === null || value === '') return undefined;
    if (typeof value !== 'string' || value.length > longest || value.includes('\u0000')) {
      throw new BadRequestException(`"${name}" must be a string of at most ${longest} characters.`);
    }
    return value.trim() === '' ? undefined : value.trim();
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

  /** Also from a query, where a number is text. */
  wholeNumber(name: string, min: number, max: number): number | undefined {
    const value = this.values[name];
    if (value === undefined || value === null || value === '') return undefined;
    return parsed(name, () => parseCount(typeof value === 'string' ? value : JSON.stringify(value), min, max));
  }

  requiredNumber(name: string, min: number, max: number): number {
    const value = this.wholeNumber(name, min, max);
    if (value === undefined) throw new BadRequestException(`"${name}" is missing.`);
    return value;
  }

  date(name: string): Date | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    return parsed(name, () => parseTime(text));
  }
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
