import * as swagger from '@nestjs/swagger';
import * as transformer from 'class-transformer';
import * as validator from 'class-validator';
import * as library from 'nestjs-transactional-outbox';
import ts from 'typescript';
import * as v from 'valibot';
import { z } from 'zod';
import type { SeededRandom } from '../../support/seeded-random.js';

export interface Program {
  /** Defines `event`, and `expected`: the fields that its listener must get. */
  readonly source: string;
  readonly target: 'ES2021' | 'ES2023';
  /** Whether the manual lets an emit refuse it. */
  readonly hasMistake: boolean;
}

interface Field {
  readonly type: string;
  readonly values: readonly string[];
  readonly decorators?: string;
  readonly isMistake?: boolean;
}

/** An undeclared key has this value, which must never be stored. */
export const SECRET = 'never-stored';

const CLASSES = `
  class Money { constructor(public cents = 0) {} get euros() { return this.cents / 100; } }
  class Sealed { #cents: number; constructor(cents = 0) { this.#cents = cents; } get cents() { return this.#cents; } }
  class Exact { constructor(private text: string) {} toJSON() { return this.text; } toString() { return this.text; } }
  class Line { sku = 'a'; constructor(public due: Date | null = null) {} }
  class User { email = 'ann@example.com'; createdAt = new Date(5); normalize() { return this.email.trim(); } }
  class Fee { base = 1; toString() { return 'fee'; } }
  class Surcharge extends Fee { toString() { return 'surcharge'; } }`;

const DATE = 'new Date(86400000)';
const TIMESTAMP = "'2099-01-01T00:00:00.000Z'";
const TO_CENTS = '@Transform(({ value }) => value.cents, { toPlainOnly: true })';
const toClass = (expression: string) => `@Transform(({ value }) => value && ${expression}, { toClassOnly: true })`;

const FIELDS: readonly Field[] = [
  { type: 'string', values: ["'text'", TIMESTAMP] },
  { type: 'string', values: ["'text'", TIMESTAMP], decorators: '@IsString()' },
  { type: 'number', values: ['0', '12.5'], decorators: '@IsNumber()' },
  { type: 'Date', values: [DATE] },
  { type: 'Date', values: [DATE], decorators: '@IsDate()' },
  { type: 'Date', values: [DATE], decorators: '@Type(() => Date)' },
  { type: 'Date[]', values: ['[]', `[${DATE}, new Date(1)]`] },
  { type: '(Date | string)[]', values: [`[${DATE}, ${TIMESTAMP}]`] },
  { type: 'object', values: [`{ tags: ['a'], at: ${TIMESTAMP} }`] },
  { type: 'Line[]', values: [`[new Line(), new Line(${DATE})]`] },
  { type: 'Line[]', values: [`[new Line(${DATE})]`], decorators: '@ValidateNested() @Type(() => Line)' },
  { type: 'User', values: ['new User()'] },
  { type: 'Money', values: ['new Money(1250)'], decorators: '@Type(() => Money)' },
  { type: 'Money', values: ['new Money(1250)'], decorators: toClass('new Money(value.cents)') },
  { type: 'Exact', values: ["new Exact('0.10')"], decorators: toClass('new Exact(value)') },
];

const MISTAKES: readonly Field[] = [
  { type: 'Money', values: ['new Money(1250)'] },
  { type: 'Money', values: ['new Money(1250)'], decorators: `${TO_CENTS} ${toClass('new Money(value)')}` },
  { type: 'Money', values: ['new Money(1250)'], decorators: toClass('new Money(value.amount)') },
  { type: 'Sealed', values: ['new Sealed(1250)'], decorators: '@Type(() => Sealed)' },
  { type: 'Exact', values: ["new Exact('0.10')"] },
  { type: 'Fee', values: ['new Surcharge()'], decorators: '@Type(() => Fee)' },
  { type: 'number', values: ['1250'], decorators: toClass('value * 100') },
].map((field) => ({ ...field, isMistake: true }));

/** Each declares the class Happened with these fields. */
const LAYOUTS: readonly ((fields: string, names: string) => string)[] = [
  (fields) => `class Happened { @AggregateId() id: string; ${fields} }`,
  (fields) => `class Base { ${fields} } class Happened extends Base { @AggregateId() id: string; }`,
  (fields, names) =>
    `class Row { other: string; ${fields} } class Happened extends PickType(Row, [${names}]) { @AggregateId() id: string; }`,
  (fields) =>
    `class Row { @IsString() other: string; ${fields} } class Happened extends OmitType(Row, ['other']) { @AggregateId() id: string; }`,
  (fields) => `class Row { ${fields} } class Happened extends PartialType(Row) { @AggregateId() id: string; }`,
  (fields) =>
    `class Row { ${fields} } class Key { id: string; } class Happened extends IntersectionType(Row, Key) { @AggregateId() id: string; }`,
];

interface Member {
  readonly zod: string;
  readonly valibot: string;
  readonly values: readonly string[];
  /** Whether the output lacks a key or has another value, so that the class needs `parsed: false`. */
  readonly needsOption?: boolean;
}

const MEMBERS: readonly Member[] = [
  { zod: 'z.string()', valibot: 'v.string()', values: ["'text'", "'2020-01-01'", "'2099-01-01'"] },
  { zod: 'z.date().nullable()', valibot: 'v.nullable(v.date())', values: [DATE, 'null'] },
  { zod: 'z.number().default(1)', valibot: 'v.optional(v.number(), 1)', values: ['2', 'undefined'] },
  { zod: 'z.string().trim()', valibot: 'v.pipe(v.string(), v.trim())', values: ["' a '"] },
  {
    zod: 'z.array(z.object({ at: z.date().optional() }))',
    valibot: 'v.array(v.object({ at: v.optional(v.date()) }))',
    values: [`[{ at: ${DATE} }, {}]`],
  },
  {
    zod: 'z.number().transform((euros) => euros * 100)',
    valibot: 'v.pipe(v.number(), v.transform((euros) => euros * 100))',
    values: ['12.5'],
    needsOption: true,
  },
  {
    zod: 'z.object({ name: z.string() }).transform(({ name }) => ({ title: name }))',
    valibot: 'v.pipe(v.object({ name: v.string() }), v.transform(({ name }) => ({ title: name })))',
    values: ["{ name: 'Ann' }"],
    needsOption: true,
  },
  {
    zod: 'z.union([z.object({ login: z.string(), key: z.string() }), z.object({ name: z.string() })])',
    valibot: 'v.union([v.object({ key: v.string(), login: v.string() }), v.object({ name: v.string() })])',
    values: [`{ name: 'Ann', key: '${SECRET}' }`],
    needsOption: true,
  },
];

export function generateProgram(random: SeededRandom): Program {
  const target = random.chance(0.5) ? 'ES2021' : 'ES2023';
  return { target, ...(random.chance(0.7) ? withClass(random) : withSchema(random)) };
}

function pick<Item>(random: SeededRandom, items: readonly Item[]): Item {
  return items[random.between(0, items.length - 1)] as Item; // the index is in range
}

function withClass(random: SeededRandom): Omit<Program, 'target'> {
  const fields = Array.from({ length: random.between(1, 3) }, (_, index) => {
    const { type, values, decorators = '', isMistake } = pick(random, random.chance(0.12) ? MISTAKES : FIELDS);
    const name = `field${index}`;
    const [declaration, absent] = pick<[string, string?]>(random, [
      [`${decorators} ${name}: ${type};`],
      [`@IsOptional() ${decorators} ${name}?: ${type};`, 'undefined'],
      [`@IsOptional() ${decorators} ${name}: ${type} | null;`, 'null'],
    ]);
    return { name, declaration, isMistake, value: absent && random.chance(0.3) ? absent : pick(random, values) };
  });
  const layout = pick(random, LAYOUTS);
  const source = `${CLASSES}
    ${layout(fields.map(({ declaration }) => declaration).join('\n'), fields.map(({ name }) => `'${name}'`).join())}
    OutboxEvent('happened', { aggregate: 'thing' })(Happened);
    const expected = { id: '1', ${fields.map(({ name, value }) => `${name}: ${value}`).join(', ')} };
    const event = createEvent(Happened, expected);`;
  return { source, hasMistake: fields.some(({ isMistake }) => isMistake) };
}

function withSchema(random: SeededRandom): Omit<Program, 'target'> {
  const vendor = random.chance(0.5) ? 'zod' : 'valibot';
  const members = Array.from({ length: random.between(1, 3) }, () => pick(random, MEMBERS));
  const isInput = random.chance(0.6);
  const hasStrayKey = random.chance(0.08);
  const own = random.chance(0.3) ? `seenAt: ${DATE},` : '';
  const prefix = vendor[0];
  const source = `
    const schema = ${prefix}.object({ id: ${prefix}.string(), ${members.map((member, index) => `field${index}: ${member[vendor]}`).join(', ')} });
    @OutboxEvent('happened', { aggregate: 'thing', aggregateId: 'id', ${isInput ? 'parsed: false' : ''} })
    class Happened extends eventSchema(schema) { ${own && '@Expose() seenAt: Date | null;'} }
    const input = { id: '1', ${members.map(({ values }, index) => `field${index}: ${pick(random, values)}`).join(', ')} };
    const expected = { ${own} ...schema['~standard'].validate(input).value };
    const event = createEvent(Happened, { ${own} ...input, ${hasStrayKey ? `password: '${SECRET}'` : ''} });`;
  return { source, hasMistake: hasStrayKey || (!isInput && members.some(({ needsOption }) => needsOption)) };
}

const { AggregateId, createEvent, eventSchema, OutboxEvent } = library;
const { IntersectionType, OmitType, PartialType, PickType } = swagger;
const { Expose, Transform, Type } = transformer;
const { IsDate, IsNumber, IsOptional, IsString, ValidateNested } = validator;
const IMPORTS = {
  ...{ AggregateId, createEvent, eventSchema, OutboxEvent, IntersectionType, OmitType, PartialType, PickType },
  ...{ Expose, Transform, Type, IsDate, IsNumber, IsOptional, IsString, ValidateNested, v, z },
};

export function runProgram({ source, target }: Program): { event: object; expected: object } {
  const options = { target: ts.ScriptTarget[target], experimentalDecorators: true, emitDecoratorMetadata: true };
  const code = ts.transpile(source, { ...options, strict: true });
  return new Function(...Object.keys(IMPORTS), `${code}; return { event, expected };`)(...Object.values(IMPORTS));
}
