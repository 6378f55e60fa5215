import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Injectable } from '@nestjs/common';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import ts from 'typescript';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { lazySource } from '../../libs/outbox/src/core/inbox/discovery/describe-handler.js';
import { within } from '../../libs/outbox/src/core/support/deadline.js';
import { parseTarget } from '../../libs/outbox/src/http/transport/address-policy.js';
import { HttpTransport, TargetRefusedError } from '../../libs/outbox/src/http/transport/index.js';
import {
  ConnectionError,
  DestinationUnavailableError,
  InboxModule,
  NonRetryableError,
  OnOutboxEvent,
  OutOfRangeError,
  RetryLaterError,
  UnexpectedStateError,
} from '../../libs/outbox/src/index.js';
import { FaultyTransport } from '../../libs/outbox/src/testing/index.js';
import { MemoryTransport } from '../../libs/outbox/src/testing/memory/index.js';
import { ROOT } from '../docs/pages.js';
import { PublicApi } from '../docs/reference/public-api.js';
import { eventually } from '../support/eventually.js';
import { OrderStep, startOutboxApp, step } from '../support/outbox-app.js';

const SOURCES = join(ROOT, 'libs/outbox/src');
const BUILT_IN = /^((Type|Range|Aggregate|Syntax|Reference|Eval|URI)?Error|DOMException)$/;

/** Each entry allows one use of a built-in error class, and gives the reason. */
const ALLOWED: Readonly<Record<string, string>> = {
  'core/support/errors.ts: extends Error': 'The exported base class, which requires a code.',
  'core/support/errors.ts: extends RangeError': 'OutOfRangeError is exported and has a code.',
  'brokers/rabbitmq/connect-failure.ts: new Error':
    "Replaces a client's error that may quote the password, and keeps its code.",
  'cli/terminal.ts: extends Error': 'The CLI converts it to a message and an exit code.',
  'operations/input/typed-text.ts: extends Error':
    'The CLI converts it to a usage error, and the dashboard to status 400.',
  'wal/reader/wal-reader.ts: extends Error': 'FencedOffError ends a read and is not rethrown.',
  'core/dispatch/publish/publish-chains.ts: new DOMException':
    'The documented abort reason, as from AbortSignal.timeout().',
  'core/dispatch/store/claim-rows.ts: new TypeError':
    'Narrows a type. The columns are NOT NULL, or the error becomes the text of a dead letter.',
  'operations/partitions/postgres-partition-store.ts: new TypeError':
    'Narrows a type. The caller skips unbounded partitions.',
  'http/transport/exchange.ts: new Error': 'Only undici receives it, after the outcome is settled.',
  'http/transport/address-policy.ts: new Error': 'Implements dns.lookup(), so it is a Node error with code ENODATA.',
};

/** Applications throw these classes, so they are tested by their effect on a delivery. */
const THROWN_BY_APPLICATIONS = [
  { error: new NonRetryableError('Invalid.'), effect: 'dead-letters the event', dead: 1, deferred: 0, opened: 0 },
  { error: new RetryLaterError('Busy.', 60_000), effect: 'defers the event', dead: 0, deferred: 1, opened: 0 },
  {
    error: new DestinationUnavailableError('Down.'),
    effect: 'opens the circuit breaker',
    dead: 0,
    deferred: 1,
    opened: 1,
  },
];

function specsIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(\.|node_modules$)/.test(entry.name) ? [] : specsIn(path);
    return entry.name.endsWith('.spec.ts') ? readFileSync(path, 'utf8') : [];
  });
}

function builtInUses(source: string): string[] {
  const uses: string[] = [];
  const visit = (node: ts.Node): void => {
    const isCreation = ts.isNewExpression(node) || ts.isCallExpression(node);
    if (isCreation || ts.isExpressionWithTypeArguments(node)) {
      const name = ts.isIdentifier(node.expression) ? node.expression.text : '';
      if (BUILT_IN.test(name)) uses.push(`${isCreation ? 'new' : 'extends'} ${name}`);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest));
  return uses;
}

describe('error classes', () => {
  it('the scan finds constructions and subclasses, and ignores comments', () => {
    const source = 'class A extends Error {} /* new Error() */ f(new AggregateError([]), TypeError(), new A());';
    expect(builtInUses(source)).toEqual(['extends Error', 'new AggregateError', 'new TypeError']);
  });

  it('the library uses built-in error classes only in the listed places', () => {
    const uses = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('.spec.ts'))
      .flatMap((file) => builtInUses(readFileSync(join(SOURCES, file), 'utf8')).map((use) => `${file}: ${use}`));
    expect(uses.sort()).toEqual(Object.keys(ALLOWED).sort());
  });

  it('every class that defines a code is exported', () => {
    const api = new PublicApi();
    const exported = api.subpaths.flatMap(({ exports }) => exports.map(({ name }) => name));
    const names = api.errorClasses().map(({ name }) => name?.text ?? '');
    expect(names).toEqual(expect.arrayContaining(['RetryLaterError', 'OutOfRangeError']));
    expect(names.filter((name) => !exported.includes(name))).toEqual([]);
  });

  it('every error class with a code is asserted in a spec, or is listed as thrown by applications', () => {
    const specs = specsIn(join(ROOT, 'test')).join('\n');
    const names = new PublicApi().errorClasses().map(({ name }) => name?.text ?? '');
    const isTested = (name: string): boolean =>
      THROWN_BY_APPLICATIONS.some(({ error }) => error.constructor.name === name) ||
      new RegExp(`(?<!\\.not\\.)(toThrow\\(|toBeInstanceOf\\(|expect\\.any\\()${name}\\b`).test(specs);
    expect(names.filter((name) => !isTested(name))).toEqual([]);
  });

  it.each(THROWN_BY_APPLICATIONS)('$error.name from a listener $effect', async ({ error, dead, deferred, opened }) => {
    @Injectable()
    class Shipping {
      @OnOutboxEvent('shipping', OrderStep)
      async ship(): Promise<void> {
        throw error;
      }
    }
    const onCircuitOpened = vi.fn();
    const app = await startOutboxApp({
      imports: [InboxModule.forRoot({ migrate: 'auto' })],
      providers: [Shipping],
      outbox: { listeners: { transport: new InProcessTransport() }, hooks: { onCircuitOpened } },
    });
    onTestFinished(() => app.close());
    await app.outbox.transaction(() => app.outbox.emit(step('order', 1)));
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ dead, deferred });
    await eventually(() => expect(onCircuitOpened).toHaveBeenCalledTimes(opened));
  });

  it('an asynchronous source factory is reported with an UnexpectedStateError as the cause', () => {
    const factory = { useFactory: async () => ({ read: () => undefined }) };
    const source = lazySource('Payments.onPaid', factory as never, () => undefined); // as JavaScript would pass it
    expect(source).toThrow(expect.objectContaining({ cause: expect.any(UnexpectedStateError) }));
  });

  it('a relative URL causes a TargetRefusedError, whose message HttpTransport reports', () => {
    expect(() => parseTarget('/events', undefined)).toThrow(TargetRefusedError);
    expect(() => new HttpTransport({ url: '/events', requireInbox: false })).toThrow('it is not an absolute URL');
  });

  it('a connection timeout is a retryable ConnectionError', async () => {
    const result = within(1, 'Timed out.', new Promise(() => undefined), new AbortController().signal);
    await expect(result).rejects.toBeInstanceOf(ConnectionError);
    await expect(result).rejects.toMatchObject({ code: 'OUTBOX_CONNECTION', retryable: true });
  });

  it.each([
    ['RetryLaterError', (): unknown => new RetryLaterError('Busy.', Number.NaN)],
    ['FaultyTransport', (): unknown => new FaultyTransport(new MemoryTransport()).loseAcknowledgements(0)],
  ])('an invalid number for %s is a RangeError with a code', (_, call) => {
    expect(call).toThrow(RangeError);
    expect(call).toThrow(OutOfRangeError);
    expect(call).toThrow(expect.objectContaining({ name: 'RangeError', code: 'OUTBOX_OUT_OF_RANGE' }));
  });
});
