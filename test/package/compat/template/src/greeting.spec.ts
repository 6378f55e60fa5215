import { APP_GUARD } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { IsEmail } from 'class-validator';
import { AggregateId, createEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import {
  expectEmitted,
  OutboxTestingModule,
  RecordingOutbox,
  TestListeners,
} from 'nestjs-transactional-outbox/testing';
import { GreetingController } from './outbox-example/greeting.controller';
import { GreetingSent } from './outbox-example/greeting-sent.event';
import { OutboxExampleModule } from './outbox-example/outbox-example.module';

it('OutboxTestingModule records valid events', async () => {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule, OutboxExampleModule] }).compile();
  await module.get(GreetingController).send('ada');
  await expect(module.get(GreetingController).send('')).rejects.toThrow('empty');
  expect(module.get(RecordingOutbox).events).toMatchObject([{ payload: { name: 'ada' } }]);
});

it('class-validator rules are checked', async () => {
  @OutboxEvent('person.invited', { aggregate: 'person' })
  class PersonInvited {
    @AggregateId() @IsEmail() email!: string;
  }
  const outbox = new RecordingOutbox();
  const emitted = outbox.transaction(() => outbox.emit(createEvent(PersonInvited, { email: 'nowhere' })));
  await expect(emitted).rejects.toThrow('must be an email');
});

it('a test module without an outbox fails with an error that suggests OutboxTestingModule', async () => {
  await expect(Test.createTestingModule({ imports: [OutboxExampleModule] }).compile()).rejects.toThrow(
    'OutboxTestingModule',
  );
});

it('RecordingOutbox attaches to an instance created with new', async () => {
  const outbox = new RecordingOutbox();
  await outbox.attach(new GreetingController()).send('ada');
  await expectEmitted(outbox, GreetingSent, { name: 'ada' });
});

it('a global guard applies to a listener unless the application opts out', async () => {
  const deliver = async (inbox: { globalEnhancers?: boolean }) => {
    const module = await Test.createTestingModule({
      imports: [OutboxTestingModule.forRoot({ inbox }), OutboxExampleModule],
      providers: [{ provide: APP_GUARD, useValue: { canActivate: () => false } }],
    }).compile();
    return module.get(TestListeners).deliver(createEvent(GreetingSent, { name: 'ada' }));
  };
  await expect(deliver({})).rejects.toThrow('global guard');
  expect(await deliver({ globalEnhancers: false })).toEqual({ 'greeting-log': 'processed' });
});
