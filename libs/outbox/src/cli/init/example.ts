import type { Project } from './project.js';

export const EXAMPLE_FOLDER = 'outbox-example';

export function exampleFiles({ isEsm }: Project): ReadonlyMap<string, string> {
  const extension = isEsm ? '.js' : '';
  return new Map(
    [
      ['greeting-sent.event.ts', EVENT],
      ['greeting.controller.ts', CONTROLLER],
      ['greeting.listener.ts', LISTENER],
      ['outbox-example.module.ts', MODULE],
    ].map(([name = '', text = '']) => [name, text.replaceAll('.EXTENSION', extension)]),
  );
}

const EVENT = `import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

/** Name an event after what happened, in the past tense. */
@OutboxEvent('greeting.sent', { aggregate: 'person' })
export class GreetingSent {
  @AggregateId()
  name!: string;
}
`;

const CONTROLLER = `import { Controller, Param, Post } from '@nestjs/common';
import { EmitsEvent } from 'nestjs-transactional-outbox';
import { GreetingSent } from './greeting-sent.event.EXTENSION';

@Controller('greetings')
export class GreetingController {
  /** Writes by injected repositories and the event commit in one transaction. */
  @Post(':name')
  @EmitsEvent(GreetingSent, ({ name }: { name: string }) => ({ name }))
  async send(@Param('name') name: string): Promise<{ name: string }> {
    return { name };
  }
}
`;

const LISTENER = `import { Injectable, Logger } from '@nestjs/common';
import { InboxEvent, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { GreetingSent } from './greeting-sent.event.EXTENSION';

@Injectable()
export class GreetingListener {
  private readonly logger = new Logger(GreetingListener.name);

  /** Runs after the commit. 'greeting-log' names this listener's queue; give each listener a stable name. */
  @OnOutboxEvent('greeting-log', GreetingSent)
  async onGreetingSent(@InboxEvent(GreetingSent) { name }: GreetingSent): Promise<void> {
    this.logger.log(\`received a greeting for \${name}\`);
  }
}
`;

const MODULE = `import { Module } from '@nestjs/common';
import { GreetingController } from './greeting.controller.EXTENSION';
import { GreetingListener } from './greeting.listener.EXTENSION';

@Module({ controllers: [GreetingController], providers: [GreetingListener] })
export class OutboxExampleModule {}
`;
