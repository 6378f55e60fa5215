import { createEvent, InboxService, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { useApplications } from '../listeners/listener-app.js';
import { automatic, recordingListener } from '../listeners/recording-listener.js';

const CUT = 'Thanks 😀'.slice(0, 8);
const { start } = useApplications();

async function startComments() {
  @OutboxEvent('comment.added', { aggregate: 'comment', aggregateId: 'id' })
  class CommentAdded {
    id: string;
    preview: string;
    data: object;
  }
  const listener = recordingListener('mail', {}, CommentAdded);
  const app = await start({ outbox: automatic(), inbox: { allowUnsigned: true }, providers: [listener.provider] });
  const outbox = app.get(OutboxService);
  const emit = (fields: Partial<CommentAdded>, headers = {}) =>
    outbox.transaction(() =>
      outbox.emit(createEvent(CommentAdded, { id: 'one', preview: '', data: {}, ...fields }), { headers }),
    );
  return { app, listener, emit };
}

describe('a string that is cut inside an emoji', () => {
  it('is stored as pg stores it in a text column', async () => {
    const { app, listener, emit } = await startComments();
    await emit({ preview: CUT, data: { lines: [CUT], custom: '😀' } });
    await drain(app);
    const [{ text }] = await app.get(DataSource).query('select $1::text as text', [CUT]);
    expect(text).toBe('Thanks \uFFFD');
    expect(listener.calls).toMatchObject([{ event: { preview: text, data: { lines: [text], custom: '😀' } } }]);
  });

  it('is kept in that form as the result of a handler', async () => {
    const inbox = (await startComments()).app.get(InboxService);
    const message = { consumer: 'route', event: { id: 'one', type: 't', payload: {} }, keepResult: true };
    await inbox.process(message, async () => CUT);
    expect(await inbox.process(message, async () => '')).toEqual({ outcome: 'duplicate', result: 'Thanks \uFFFD' });
  });

  it('is refused as an id, a key or a header, and with NUL', async () => {
    const { emit } = await startComments();
    await expect(emit({ id: CUT })).rejects.toThrow('CommentAdded.id contains NUL or a lone surrogate');
    await expect(emit({ data: { [CUT]: 1 } })).rejects.toThrow('contains a lone surrogate');
    await expect(emit({}, { 'tenant-id': CUT })).rejects.toThrow('headers["tenant-id"]: contains a lone surrogate');
    await expect(emit({ preview: `${CUT}\0` })).rejects.toThrow('payload.preview: contains the NUL character');
  });
});
