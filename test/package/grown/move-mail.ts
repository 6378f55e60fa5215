import type { Application } from '../compat/application.mjs';

const EVENT = `import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';

@OutboxEvent('user.registered', { aggregate: 'user', sensitive: ['email'] })
export class UserRegistered {
  @AggregateId() id!: number;
  name!: string;
  email!: string;
}
`;

const WITH_LANGUAGE = `
OutboxModule.forRootAsync({
  inject: [I18nService],
  useFactory: (i18n: I18nService) => ({
    listeners: true,
    headers: () => ({ language: I18nContext.current()?.lang }),
    aroundHandler: ({ headers }, next) => I18nContext.createAsync(new I18nContext(headers.language || 'en', i18n), next),
  }),
}),
`;

/** Changes a file of the application. @throws if it lacks a text that is to be replaced. */
export function replace(application: Application, file: string, replacements: Record<string, string>): Promise<void> {
  return application.edit(file, (before) =>
    Object.entries(replacements).reduce((text, [old, replacement]) => {
      if (!text.includes(old)) throw new Error(`${file} does not contain ${old}`);
      return text.replace(old, () => replacement);
    }, before),
  );
}

/** Makes the changes that the guides describe: the service emits, the mail is a listener, and the tests follow. */
export async function moveMailToListener(application: Application): Promise<void> {
  await application.writeSource('users/user-registered.event.ts', EVENT);
  await replace(application, 'src/users/users.service.ts', {
    "import { MailService } from '../mail/mail.service';":
      "import { createEvent, OutboxService } from 'nestjs-transactional-outbox';\nimport { UserRegistered } from './user-registered.event';",
    'mail: MailService': 'outbox: OutboxService',
    'await this.mail.welcome(user);': '',
    'await runner.commitTransaction();':
      'await this.outbox.emit(runner.manager, createEvent(UserRegistered, { id: user.id, name, email }));\nawait runner.commitTransaction();',
  });
  await replace(application, 'src/mail/mail.service.ts', {
    "import type { User } from '../users/user.entity';":
      "import { OnOutboxEvent } from 'nestjs-transactional-outbox';\nimport { UserRegistered } from '../users/user-registered.event';",
    'async welcome({ name, email }: User)':
      "@OnOutboxEvent('mail', UserRegistered, { transaction: false, ordered: false })\nasync welcome({ name, email }: UserRegistered)",
  });
  await replace(application, 'src/app.module.ts', {
    '  I18nModule,': '  I18nContext,\n  I18nModule,\n  I18nService,',
    'OutboxModule.forRoot({ listeners: true }),': WITH_LANGUAGE,
  });
  await replace(application, 'src/users/users.service.spec.ts', {
    "import { MailService } from '../mail/mail.service';":
      "import { expectEmitted, OutboxTestingModule, RecordingOutbox } from 'nestjs-transactional-outbox/testing';\nimport { UserRegistered } from './user-registered.event';",
    'providers: [': 'imports: [OutboxTestingModule],\nproviders: [',
    '{ provide: MailService, useValue: { welcome: jest.fn() } },': '',
    "expect(module.get(MailService)).toHaveProperty('welcome.mock.calls', [[ada]]);":
      'await expectEmitted(module.get(RecordingOutbox), UserRegistered, ada);',
  });
  await replace(application, 'test/users.e2e-spec.ts', {
    "import request from 'supertest';":
      "import { drain } from 'nestjs-transactional-outbox/testing';\nimport request from 'supertest';",
    'expect(welcome.mock.calls)': 'await drain(app);\nexpect(welcome.mock.calls)',
    'expect(welcome).toHaveBeenCalledTimes(1);': 'await drain(app);\nexpect(welcome).toHaveBeenCalledTimes(1);',
  });
}
