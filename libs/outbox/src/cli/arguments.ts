import { InvalidArgumentError } from 'commander';
import { parseCount } from '../operations/input/parse-count.js';
import { parseDuration } from '../operations/input/parse-duration.js';
import { parseTime } from '../operations/input/parse-time.js';
import { InvalidInput } from '../operations/input/typed-text.js';

export function wholeNumber(min: number, max: number): (text: string) => number {
  return optionParser((text) => parseCount(text, min, max));
}

export const durationMs: (text: string) => number = optionParser(parseDuration);

export const moment: (text: string) => Date = optionParser(parseTime);

/** Applications choose these values, and any text is valid, so they cannot be cleaned up like other input. */
export function strayCharacterWarnings(options: object): string[] {
  return Object.entries(options)
    .filter(([name]) =>
      ['aggregateId', 'aggregateType', 'type', 'endpoint', 'consumer', 'correlationId', 'causationId'].includes(name),
    )
    .filter(([, value]) => /^$|^[\s"'“‘]|[\s"'”’]$|\p{Cf}/u.test(String(value)))
    .map(([, value]) => `Warning: ${JSON.stringify(value)} is matched exactly, including any quotes and whitespace.`);
}

/** Commander prints the message with the flag and its value; the exit code is 2. */
function optionParser<Value>(parse: (text: string) => Value): (text: string) => Value {
  return (text) => {
    try {
      return parse(text);
    } catch (error) {
      throw error instanceof InvalidInput ? new InvalidArgumentError(`It ${error.message}`) : error;
    }
  };
}
