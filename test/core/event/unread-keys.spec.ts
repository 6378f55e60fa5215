import 'reflect-metadata';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { applySchema } from '../../../libs/outbox/src/core/event/validation/apply-schema.js';

class Changed {}

describe('the keys that a schema has not read', () => {
  it('include a key with a dot whose text is also the path of a nested key', async () => {
    const schema = z.object({ a: z.object({ b: z.number() }) });
    const options = { isField: () => false, trackedDepth: Infinity };
    const { unread } = await applySchema(schema, { a: { b: 1 }, 'a.b': 2 }, Changed, options);
    expect(unread()).toEqual(['a.b']);
  });

  it("include the class's fields if an upcast has returned an instance", async () => {
    const payload = Object.assign(new Changed(), { id: 'a', note: 'kept' });
    const options = { isField: (_: unknown, key: string) => key === 'note' };
    const { unread } = await applySchema(z.object({ id: z.string() }), payload, Changed, options);
    expect(unread()).toEqual(['note']);
  });
});
