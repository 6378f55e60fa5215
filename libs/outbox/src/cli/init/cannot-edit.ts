import { Failure } from '../cli-error.js';

/** Source text that says things in a way this program does not know. Nothing was written; people add it by hand. */
export class CannotEdit extends Failure {
  constructor(what: string) {
    super(`${what}\nNothing was changed. Add the missing parts manually:\n\n${BY_HAND}`);
  }
}

const BY_HAND = `  // in the root module
  import { InboxModule, OutboxModule } from 'nestjs-transactional-outbox';
  import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';

  imports: [
    // …
    InboxModule.forRoot({ globalEnhancers: false }),
    OutboxModule.forRoot({
      destinations: {},
      routes: [],
      listeners: { transport: new InProcessTransport() },
    }),
  ],

  // in the options of the DataSource
  import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';

  migrations: [/* yours, */ ...outboxMigrations(), ...inboxMigrations()],`;
