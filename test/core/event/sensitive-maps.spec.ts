import { Type } from 'class-transformer';
import { IsString, ValidateNested } from 'class-validator';
import { AggregateId, EventLogService, OutboxEvent, OutboxService, Sensitive } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { useApplications } from '../listeners/listener-app.js';

const applications = useApplications();

class Member {
  @IsString({ message: '$property cannot be $value' }) role!: string;
  @Sensitive() phone?: string;
}

@OutboxEvent('team.changed', { aggregate: 'team' })
class TeamChanged {
  @AggregateId() id = '7';
  @Sensitive() @ValidateNested() @Type(() => Member) byEmail?: Map<string, Member>;
  @ValidateNested() @Type(() => Member) bySeat?: Map<string, Member>;
}

/** JSON has no Map, so the sender emits an object, which `@Type()` converts for handlers. */
const changed = (fields: object) => Object.assign(new TeamChanged(), fields);

it('a validation problem shows neither the keys nor the values of a sensitive Map', async () => {
  const event = changed({ byEmail: new Map([['ann@example.com', Object.assign(new Member(), { role: 555123 })]]) });
  const error = await new RecordingOutbox().emit(Object.assign(event, { toJSON: () => ({ id: '7' }) })).catch(String);
  expect(error).toContain('byEmail.[sensitive].role cannot be [sensitive]');
});

it('a sensitive field of the class in a Map is masked for operators', async () => {
  const app = await applications.start({ outbox: { destinations: {}, routes: [{ events: [TeamChanged], to: [] }] } });
  const outbox = app.get(OutboxService);
  const event = changed({ bySeat: { a1: { role: 'owner', phone: '+1 555 0100' } } });
  const [id] = await outbox.transaction(() => outbox.emit(event));
  const shown = await app.get(EventLogService).payload(String(id));
  expect(JSON.parse(String(shown?.payload)).bySeat).toEqual({ a1: { role: 'owner', phone: '[sensitive]' } });
});
