import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, it, onTestFinished } from 'vitest';

const LIBRARY = fileURLToPath(new URL('../../../libs/outbox', import.meta.url));
const FOLDERS = fileURLToPath(new URL('.tmp', import.meta.url));

const PROGRAM = `import { createEvent, EmitsEvent, type EventClass, eventSchema, OutboxModule, type StandardSchema } from 'nestjs-transactional-outbox';
import { z } from 'zod';

export function base<Schema extends StandardSchema<unknown, object>>(schema: Schema) {
  return eventSchema(schema);
}
export function withId<Shape extends z.ZodRawShape>(shape: Shape) {
  return eventSchema(z.object({ id: z.string(), ...shape }));
}
export class Placed extends base(z.object({ cents: z.number() })) {}
export class Paid extends eventSchema(z.union([z.object({ card: z.string() }), z.object({ iban: z.string() })])) {}
export const fields = [new Placed().cents.toFixed(), new Paid().card?.length];

export const EmitsPlaced = () => EmitsEvent(Placed);
export const Emits = <E extends object>(type: EventClass<E>) => EmitsEvent(type);
export const create = createEvent;

type Options = Parameters<typeof OutboxModule.forRootAsync>[0];
export const short: Options = { useFactory: () => ({ listeners: true }) };
export const routed: Options = { useFactory: () => ({ routes: [{ events: [], to: [], when: (event) => 'id' in event }] }) };
export async function routesOf(options: Options): Promise<unknown[]> {
  return [...((await options.useFactory?.())?.routes ?? [])];
}
`;

it('a module with declarations can export generic functions that return eventSchema() or EmitsEvent()', {
  timeout: 180_000,
}, () => {
  mkdirSync(FOLDERS, { recursive: true });
  const folder = mkdtempSync(join(FOLDERS, 'declarations-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  // A copy, because the compiler could name the files of a linked package by their path.
  for (const name of ['package.json', 'dist']) {
    cpSync(join(LIBRARY, name), join(folder, 'node_modules/nestjs-transactional-outbox', name), { recursive: true });
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'events.ts'), PROGRAM);
  const program = ts.createProgram([join(folder, 'events.ts')], {
    declaration: true,
    strict: true,
    skipLibCheck: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: [],
  });
  const errors = ts.getPreEmitDiagnostics(program);
  expect(errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))).toEqual([]);
});
