import { Test } from '@nestjs/testing';
import { enableInboxRoutes, NonRetryableError } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Call, GITHUB, type GitHubRequest, githubRequest, route } from './background-app.js';

async function start(handle: (call: Call) => unknown) {
  const controllers = [route('github', GITHUB, handle)];
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], controllers }).compile();
  const app = module.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const send = async (request: GitHubRequest): Promise<number> =>
    (await fetch(`${await app.getUrl()}/github`, await githubRequest(request))).status;
  return { send, listeners: app.get(TestListeners) };
}

describe('a background route in OutboxTestingModule', () => {
  it('verifies and stores each event once, and runs its method in runBackground()', async () => {
    const ids: string[] = [];
    const { send, listeners } = await start(({ event }) => ids.push(event.id));
    const statuses: number[] = [];
    for (const request of [{ id: 'a' }, { id: 'b' }, { id: 'a' }, { secret: null }]) statuses.push(await send(request));
    expect([statuses, ids]).toEqual([[201, 201, 200, 401], []]);

    expect([await listeners.runBackground(), await listeners.runBackground()]).toEqual([2, 0]);
    expect(ids).toEqual(['a', 'b']);
  });

  it("runBackground() rejects with the method's error, and the next runBackground() retries the event", async () => {
    const attempts: number[] = [];
    const { send, listeners } = await start(({ attempt }) => {
      if (attempts.push(attempt.number) === 1) throw new Error('not yet');
    });
    await send({});
    await expect(listeners.runBackground()).rejects.toThrow('not yet');
    expect([await listeners.runBackground(), attempts]).toEqual([1, [1, 2]]);
  });

  it('does not retry an event that the dispatcher would make a dead letter', async () => {
    const ids: string[] = [];
    const { send, listeners } = await start(({ event }) => {
      ids.push(event.id);
      if (event.id === 'invalid') throw new NonRetryableError('unknown repository');
    });
    await send({ id: 'invalid' });
    await send({ id: 'valid' });
    await expect(listeners.runBackground()).rejects.toThrow('unknown repository');
    expect([await listeners.runBackground(), ids]).toEqual([1, ['invalid', 'valid']]);
  });

  it('loses no event when runBackground() is called twice at once', async () => {
    const ids: string[] = [];
    const { send, listeners } = await start(({ event }) => ids.push(event.id));
    for (const id of ['a', 'b', 'c']) await send({ id });
    await Promise.all([listeners.runBackground(), listeners.runBackground()]);
    expect(ids.sort()).toEqual(['a', 'b', 'c']);
  });
});
