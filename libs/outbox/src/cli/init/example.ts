import { indented } from './additions.js';
import type { Project } from './project.js';
import type { SourceText } from './source-text.js';

export const EXAMPLE_FOLDER = 'outbox-example';

/** The files by name, in the style of the root module. */
export function exampleFiles({ isEsm }: Project, { style }: SourceText): ReadonlyMap<string, string> {
  const extension = isEsm ? '.js' : '';
  return new Map(
    [
      ['greeting-sent.event.ts', EVENT],
      ['greeting.controller.ts', CONTROLLER],
      ['greeting.listener.ts', LISTENER],
      ['outbox-example.module.ts', MODULE],
    ].map(([name = '', text = '']) => [
      name,
      style.write(indented(text.replaceAll('.EXTENSION', extension), '', style.indent)),
    ]),
  );
}

const EVENT = `import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

/**
 * Name an event after what happened, in the past tense.
 * The events of one person arrive in order.
 */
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
  /** Writes by injected repositories commit together with the event. */
  @Post(':name')
  @EmitsEvent(GreetingSent, ({ name }: { name: string }) => ({ name }))
  send(@Param('name') name: string): Promise<{ name: string }> {
    return Promise.resolve({ name });
  }
}
`;

const LISTENER = `import { Injectable, Logger } from '@nestjs/common';
import { OnOutboxEvent } from 'nestjs-transactional-outbox';
import { GreetingSent } from './greeting-sent.event.EXTENSION';

@Injectable()
export class GreetingListener {
  private readonly logger = new Logger(GreetingListener.name);

  /** Runs after the commit. Give each listener a stable name for its queue. */
  @OnOutboxEvent('greeting-log', GreetingSent, { timeoutMs: 30_000 })
  onGreetingSent({ name }: GreetingSent): void {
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
