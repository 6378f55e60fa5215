import { BacklogService, BlockedKeyService, DeadLetterService, type EventFilter } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { step } from '../../support/outbox-app.js';
import { CONFIRMED, startWebhooks, type Webhooks } from './webhooks.js';

let app: Webhooks;
beforeEach(async () => {
  app = await startWebhooks();
});
afterEach(() => app.close());

const found = async (filter: EventFilter): Promise<string[]> =>
  (await app.events.search(filter)).events.map(({ aggregateId }) => aggregateId).sort();

describe('the label of an endpoint', () => {
  it('selects dead letters, and is shown with them', async () => {
    const deadLetters = app.app.get(DeadLetterService);
    const letters = await deadLetters.list({ endpoint: 'globex' });
    expect(letters).toMatchObject([{ eventId: app.ids.globexDead, endpoint: 'globex' }]);
    expect(await deadLetters.show(letters[0]?.id ?? '')).toMatchObject({ endpoint: 'globex' });
    expect(await deadLetters.count({ endpoint: 'acme' })).toBe(1);
    expect(await deadLetters.oldestEmittedAt({ endpoint: 'initech' })).toBeUndefined();
    expect((await app.cli('dead-letters', 'list', '--endpoint', 'acme')).out).toMatch(
      /endpoint.*\n.*shipping +acme .*\n\n1 dead letter/,
    );
    expect((await app.cli('dead-letters', 'show', letters[0]?.id ?? '')).out).toMatch(/^endpoint +globex$/m);
  });

  it.each([
    ['redrive', 'pending'],
    ['discard', 'discarded'],
  ] as const)('limits a %s to the dead letters of that endpoint', async (verb, state) => {
    expect((await app.cli('dead-letters', verb, '--endpoint', 'globex', ...CONFIRMED)).out).toContain('1 dead letter');
    expect(await found({ state })).toContain('globexDead');
    expect(await found({ state: 'dead' })).toEqual(['acmeDead']);
    expect(await found({ state: 'retrying' })).toEqual(['acmeRetrying', 'globexRetrying']);
  });

  it('finds undelivered events of any age, and no scheduled ones', async () => {
    await app.database.query("update outbox_event set created_at = created_at - interval '40 days'");
    await app.outbox.transaction(() => app.outbox.emit(step('later', 1), { delayMs: 3_600_000 }));
    expect(await found({ endpoint: 'acme' })).toEqual(['acmeDead', 'acmePostponed', 'acmeRetrying']);
    expect(await found({ endpoint: 'acme', state: 'dead' })).toEqual(['acmeDead']);
    expect(await found({ endpoint: 'acme', state: 'scheduled' })).toEqual([]);
    const { out } = await app.cli('events', 'list', '--endpoint', 'globex');
    expect(out).toMatch(/shipping +globex +retrying/);
    expect(out).not.toContain('acme');
    expect((await app.cli('events', 'show', app.ids.acmeDead)).out).toContain('shipping (acme): dead');
  });

  it("splits the groups of failures(), and the command that `outbox failures` prints retries only that endpoint's group", async () => {
    expect(await app.events.failures()).toHaveLength(4);
    const groups = await app.events.failures({ endpoint: 'globex' });
    expect(groups).toMatchObject([
      { state: 'retrying', endpoint: 'globex', count: 1 },
      { state: 'dead', endpoint: 'globex', count: 1 },
    ]);
    const { out } = await app.cli('failures', '--endpoint', 'globex');
    expect(out).not.toContain('acme');
    const [, command = ''] = /outbox (events retry .*)/.exec(out) ?? [];
    expect((await app.cli(...command.split(' '), ...CONFIRMED)).out).toBe('1 event due now.\n');
    await app.dispatcher.drain();
    expect(app.shipping.accepted.map(({ envelope }) => envelope.id)).toEqual([app.ids.globexRetrying]);
  });

  it('is absent for a destination with a fixed address', async () => {
    await app.database.query('update outbox_delivery set endpoint = null');
    expect((await app.cli('failures', '--json')).out).not.toContain('endpoint');
    expect((await app.cli('dead-letters', 'list')).out).not.toContain('endpoint');
    expect((await app.cli('events', 'list')).out).not.toContain('endpoint');
  });
});

describe('a postponed delivery', () => {
  it('is pending, although it has an earlier error and a later due time', async () => {
    expect(await found({ state: 'pending' })).toEqual(['acmePostponed']);
    expect(await app.app.get(BacklogService).read()).toMatchObject([{ pending: 3, retrying: 2 }]);
    expect(await app.events.retryNow({ eventId: app.ids.acmePostponed }, byHand)).toBe(0);
  });

  it('does not count as a failed event that blocks its aggregate', async () => {
    const blocked = await app.app.get(BlockedKeyService).list();
    expect(blocked.map(({ aggregateId }) => aggregateId)).toEqual([
      'acmeRetrying',
      'acmeDead',
      'globexRetrying',
      'globexDead',
    ]);
  });

  it('has a timeline that says that it waits for its endpoint or host, and shows no nextAttemptAt', async () => {
    const timeline = await app.events.timeline(app.ids.acmePostponed);
    expect(timeline?.deliveries).toMatchObject([{ state: 'pending', isPostponed: true }]);
    expect(timeline?.deliveries[0]?.nextAttemptAt).toBeUndefined();
    expect(timeline?.steps.at(-1)).toEqual({
      destination: 'shipping',
      text: 'Postponed while its endpoint or host is busy or failing',
    });
  });
});
