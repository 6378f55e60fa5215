import { isDeepStrictEqual } from 'node:util';
import { ConfigurationError, InvalidEventError } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { SeededRandom } from '../../support/seeded-random.js';
import { generateProgram, type Program, runProgram, SECRET } from './generated-programs.js';
import { withListener } from './unit-listener.js';

const SEED = 1;
const PROGRAMS = 500;

/** What a listener can read without calling a method: fields, getters, the time of a Date, and the value as a text. */
function observed(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Date) return value;
  if (Array.isArray(value)) return value.map(observed);
  const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(value)));
  const getters = members.flatMap(([key, { get }]) => (get === undefined || key === '__proto__' ? [] : key));
  const entries = [...Object.keys(value), ...getters].map((key) => [key, observed(Reflect.get(value, key))]);
  return [String(value), Object.fromEntries(entries.filter(([, member]) => member !== undefined))];
}

function outcomeOf(program: Program): Promise<'equal' | 'wrong' | 'refused'> {
  const { event, expected } = runProgram(program);
  return withListener(event, async (outbox, receive) => {
    try {
      await outbox.emit(event);
    } catch (error) {
      if (error instanceof InvalidEventError || error instanceof ConfigurationError) return 'refused';
      throw error;
    }
    const [recorded] = outbox.events;
    const received = await receive(Object(recorded)).catch(() => undefined);
    const isLeaked = JSON.stringify(recorded?.payload).includes(SECRET);
    return !isLeaked && isDeepStrictEqual(observed(received), observed(expected)) ? 'equal' : 'wrong';
  });
}

it('a generated event reaches its listener equal, and is refused only for a mistake', async () => {
  const random = new SeededRandom(SEED);
  const counts = { equal: 0, wrong: 0, refused: 0, refusedWithoutMistake: 0 };
  const faults: Program[] = [];
  for (let count = 0; count < PROGRAMS; count += 1) {
    const program = generateProgram(random);
    const outcome = await outcomeOf(program);
    const isRefusedWrongly = outcome === 'refused' && !program.hasMistake;
    counts[outcome] += 1;
    if (isRefusedWrongly) counts.refusedWithoutMistake += 1;
    if (outcome === 'wrong' || isRefusedWrongly) faults.push(program);
  }
  expect({ ...counts, firstFault: faults[0] }).toEqual({
    equal: 393,
    wrong: 0,
    refused: 107,
    refusedWithoutMistake: 0,
  });
}, 180_000);
