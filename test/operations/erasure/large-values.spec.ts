import { AggregateId, DeadLetterService, EventLogService, OutboxEvent, Sensitive } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { maskText } from '../../../libs/outbox/src/core/event/sensitive.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { Contact } from './people.js';

@OutboxEvent('patient.examined', { aggregate: 'patient', ordered: false })
class PatientExamined {
  @AggregateId()
  patientId = 'p';

  @Sensitive()
  findings?: string;

  relatives?: Record<string, Contact>;
}

let app: OutboxApp;

async function emit(fields: Partial<PatientExamined>): Promise<string> {
  const [id = ''] = await app.outbox.transaction(() => app.outbox.emit(Object.assign(new PatientExamined(), fields)));
  return id;
}

beforeAll(async () => {
  const transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    publish: async (events: readonly { envelope: { payload: unknown } }[]) =>
      events.map(({ envelope }) => {
        const { findings = '' } = envelope.payload as PatientExamined;
        if (findings.startsWith('thrown')) throw new Error(`rejected ${findings}`);
        return { kind: 'dead', error: `rejected ${findings}` } as const;
      }),
  };
  app = await startOutboxApp({
    events: [PatientExamined],
    outbox: { destinations: { memory: { transport, maxAttempts: 1 } } },
  });
});
afterAll(() => app.close());

it.each(['returned', 'thrown'])('a long value is masked in an error that is %s', async (kind) => {
  const eventId = await emit({ findings: `${kind} ${'diabetes '.repeat(10_000)}` });
  await app.dispatcher.drain();
  const letter = (await app.module.get(DeadLetterService).list()).find((one) => one.eventId === eventId);
  expect(letter?.error).toMatch(/rejected \[sensitive\]$/);
});

it('overlapping sensitive values are both masked completely', () => {
  expect(maskText('no Anna Maria Lopez here', ['Anna Maria', 'Maria Lopez'])).toBe('no [sensitive] here');
});

it('a dictionary with 10,000 sensitive entries is masked as a whole, and the stored headers stay under 4 KiB', async () => {
  const contact = Object.assign(new Contact(), { phone: '496 0000', label: 'home' });
  const id = await emit({
    relatives: Object.fromEntries(Array.from({ length: 10_000 }, (_, n) => [`r${n}`, contact])),
  });
  const sql = 'select length(headers::text) as length from outbox_event where id = $1';
  const [stored] = await app.database.query<{ length: number }>(sql, [id]);
  expect(stored?.length).toBeLessThan(4096);
  const shown = await app.module.get(EventLogService).payload(id);
  expect(JSON.parse(String(shown?.payload))).toEqual({ patientId: 'p', relatives: '[sensitive]' });
});
