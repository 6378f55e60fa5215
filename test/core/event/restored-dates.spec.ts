import { Injectable } from '@nestjs/common';
import { Expose, Type } from 'class-transformer';
import { IsArray, IsDateString, IsOptional, IsString, ValidateBy, ValidateIf, ValidateNested } from 'class-validator';
import {
  AggregateId,
  createEvent,
  eventSchema,
  InboxEnvelope,
  InboxEvent,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { drain, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { useApplications } from '../listeners/listener-app.js';
import { automatic } from '../listeners/recording-listener.js';
import { deliver, withListener } from './unit-listener.js';

const AT = new Date(0);
const TEXT = AT.toISOString();

@OutboxEvent('account.opened', { aggregate: 'account' })
class AccountOpened {
  @AggregateId() id = '1';
  @IsOptional() trialEndsAt: Date | null = null;
  other?: unknown;
}

const opened = (other?: unknown) => Object.assign(new AccountOpened(), { trialEndsAt: AT, other });

describe('a Date that its class does not declare', () => {
  const { start } = useApplications();

  @Injectable()
  class Mail {
    readonly seen: unknown[] = [];

    @OnOutboxEvent('single', AccountOpened)
    one(@InboxEvent(AccountOpened) event: AccountOpened, @InboxEnvelope() { payload, headers }: ReceivedEvent): void {
      this.seen.push(event.trialEndsAt, { payload, headers });
    }

    @OnOutboxEvent('batch', AccountOpened, { batch: {} })
    all(events: AccountOpened[]): void {
      this.seen.push(...events.map(({ trialEndsAt }) => trialEndsAt));
    }
  }

  it.each([{}, { delayMs: 0 }])('reaches every listener, and leaves the envelope as it was: %o', async (options) => {
    const app = await start({ outbox: automatic(), providers: [Mail] });
    const outbox = app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(opened(), options));
    await drain(app);
    const { seen } = app.get(Mail);
    expect(seen.filter((one) => one instanceof Date)).toEqual([AT, AT]);
    expect(seen).toContainEqual({ payload: { id: '1', trialEndsAt: TEXT }, headers: {} });
  });

  it.each([
    [true, {}],
    [false, { 'outbox-sensitive': '[["outbox:dates","AccountOpened",["trialEndsAt"]]]' }],
  ])('is marked for a later listener, unless Debezium would publish the mark: %s', async (debezium, headers) => {
    const app = await start({ outbox: { routes: [{ events: [AccountOpened], to: [], debezium }] } });
    const outbox = app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(opened()));
    expect(await app.get(DataSource).query('select headers from outbox_event')).toEqual([{ headers }]);
  });

  it('does not turn a string beside it into a Date', async () => {
    const event = opened([AT, TEXT, [AT], null]);
    expect(await deliver(event)).toEqual(event);
  });

  async function receiveAs(instance: object, other?: unknown): Promise<object | undefined> {
    const sender = new RecordingOutbox();
    await sender.emit(opened(other));
    return withListener(instance, (_, receive) => receive(Object(sender.events[0])));
  }

  it('reaches a class with another name', async () => {
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class Signup {}
    expect(await receiveAs(new Signup())).toMatchObject({ trialEndsAt: AT });
  });

  const IsTimestamp = ValidateBy({ name: 'isTimestamp', validator: { validate: (text) => text.endsWith('Z') } });
  const isText = ValidateIf(({ other }) => typeof other === 'string');

  it.each<[string, PropertyDecorator[], unknown, unknown]>([
    ['a string that may be null', [IsOptional(), IsString()], AT, TEXT],
    ['a list of strings', [IsArray(), IsDateString({}, { each: true })], [AT, AT], [TEXT, TEXT]],
    ['a custom rule that needs a string', [IsTimestamp], AT, TEXT],
    ['a string or a list of them, by @Type()', [Type(() => String)], [AT, AT], [TEXT, TEXT]],
    ['any list', [IsArray()], [AT, TEXT], [AT, TEXT]],
    ['a string or a date', [isText, IsString()], AT, AT],
  ])('follows the rules of a listener whose field is %s', async (_, rules, other, expected) => {
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class Signup {}
    for (const rule of rules) rule(Signup.prototype, 'other');
    expect(await receiveAs(new Signup(), other)).toEqual({ id: '1', trialEndsAt: AT, other: expected });
  });

  it('reaches a field with a rule beside one whose rule throws on a Date', async () => {
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class Signup {}
    ValidateBy({ name: 'isAny', validator: { validate: () => true } })(Signup.prototype, 'trialEndsAt');
    IsTimestamp(Signup.prototype, 'other');
    expect(await receiveAs(new Signup(), AT)).toEqual({ id: '1', trialEndsAt: AT, other: TEXT });
  });

  it('reaches both fields of a rule that compares them', async () => {
    const IsSameAs = (key: string) =>
      ValidateBy({ name: 'isSameAs', validator: { validate: (at, args) => at <= Object(args?.object)[key] } });
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class Signup {}
    IsSameAs('other')(Signup.prototype, 'trialEndsAt');
    IsSameAs('trialEndsAt')(Signup.prototype, 'other');
    expect(await receiveAs(new Signup(), AT)).toEqual({ id: '1', trialEndsAt: AT, other: AT });
  });

  it.each([
    ['zod', z.object({ id: z.string(), trialEndsAt: z.iso.datetime().nullable(), other: z.array(z.string()) })],
    [
      'valibot',
      v.object({ id: v.string(), trialEndsAt: v.pipe(v.string(), v.isoTimestamp()), other: v.array(v.string()) }),
    ],
  ])('stays a string where a schema of %s has one, with "parsed: true"', async (_, schema) => {
    const Base: new () => object = eventSchema(schema);
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id', parsed: true })
    class Signup extends Base {}
    expect(await receiveAs(new Signup(), [AT])).toEqual({ id: '1', trialEndsAt: TEXT, other: [TEXT] });
  });

  it('follows the rules of a nested class', async () => {
    class Trial {
      @IsOptional() @IsString() endsAt: string | null;
    }
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class Signup {
      @ValidateNested() @Type(() => Trial) other: Trial[];
    }
    const sent = [Object.assign(new (class {})(), { startsAt: AT, endsAt: AT })];
    expect(await receiveAs(new Signup(), sent)).toMatchObject({ other: [{ startsAt: AT, endsAt: TEXT }] });
  });

  it('stays a string in a copy of the class that declares a string', async () => {
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id' })
    class AccountOpened {
      @IsString() trialEndsAt: string;
    }
    expect(await receiveAs(new AccountOpened())).toMatchObject({ trialEndsAt: TEXT });
  });

  it('is refused in a field that the emitted class declares as a string', async () => {
    @OutboxEvent('noted', { aggregate: 'note' })
    class Noted {
      @AggregateId() id = '1';
      @Expose() at: string;
    }
    await expect(deliver(Object.assign(new Noted(), { at: AT }))).rejects.toThrow(
      'Noted.at would reach a listener as a string',
    );
    expect(await deliver(Object.assign(new Noted(), { at: TEXT }))).toEqual({ id: '1', at: TEXT });
  });

  it('is a string in an upcast, and reaches the new version', async () => {
    const upcast = { 1: (old: { trialEndsAt: unknown }) => ({ ...old, given: typeof old.trialEndsAt }) };
    @OutboxEvent('account.opened', { aggregate: 'account', aggregateId: 'id', version: 2, upcast })
    class AccountOpened {}
    expect(await receiveAs(new AccountOpened())).toMatchObject({ trialEndsAt: AT, given: 'string' });
  });

  it("is restored in a field beside a schema, but not in one of the schema's", async () => {
    const Base: new () => object = eventSchema(z.object({ id: z.string(), at: z.string() }));
    @OutboxEvent('noted', { aggregate: 'note', aggregateId: 'id' })
    class Noted extends Base {
      @Expose() at: Date | string;
      @Expose() seenAt: Date | null;
    }
    const event = Object.assign(createEvent(Noted, { at: AT, seenAt: AT }), { id: '1' });
    expect(await deliver(event)).toEqual({ id: '1', at: TEXT, seenAt: AT });
  });

  it('has one mark for a whole list', async () => {
    const app = await start({ outbox: automatic(), providers: [Mail] });
    const outbox = app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(opened(Array(1000).fill(AT))));
    const [{ length }] = await app.get(DataSource).query('select length(headers::text) from outbox_event');
    expect(length).toBeLessThan(200);
  });
});
