import { type DynamicModule, Module } from '@nestjs/common';

/** A client that a feature module closes in `onModuleDestroy`. */
export class MailClient {
  isClosed = false;
  sent = 0;
  rejected = 0;

  /** @param closing runs while the client is closed and Nest waits for its module. */
  constructor(private readonly closing: () => unknown = () => undefined) {}

  send(): void {
    if (this.isClosed) {
      this.rejected += 1;
      throw new Error('the mail client is closed');
    }
    this.sent += 1;
  }

  async onModuleDestroy(): Promise<void> {
    this.isClosed = true;
    await this.closing();
  }
}

@Module({})
class MailModule {}

export function mailModule(client: MailClient): DynamicModule {
  return { module: MailModule, providers: [{ provide: MailClient, useValue: client }] };
}
