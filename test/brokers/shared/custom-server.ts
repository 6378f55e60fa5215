import type { ModuleMetadata } from '@nestjs/common';
import { Server } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { ParkedMessageService } from 'nestjs-transactional-outbox';
import { lastValueFrom } from 'rxjs';
import { onTestFinished } from 'vitest';
import { inboxImports, orderPlaced, structured } from '../../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../../support/database.js';

export const TRANSPORT = Symbol('custom');

/** A custom server as the manual describes it. */
export class CustomServer extends Server {
  override transportId = TRANSPORT;
  readonly delays: number[] = [];
  private readonly closing = new AbortController();
  listen = (callback: () => void) => callback();
  close = () => this.closing.abort();
  on = () => undefined;
  unwrap = <T>() => undefined as T;

  /** Resolves with what the inbox told the broker. */
  async receive(body = structured(orderPlaced()), pattern = 'orders', told: string[] = []): Promise<string[]> {
    const context = {
      signal: this.closing.signal,
      getMessage: () => ({ source: 'a test', contentType: '', headers: {}, body: Buffer.from(body) }),
      accept: async () => void told.push('accept'),
      deliverAgain: async (delayMs: number) => {
        this.delays.push(delayMs);
        told.push('deliver again');
      },
    };
    const result = await this.getHandlerByPattern(pattern)?.(JSON.parse(body), context);
    await lastValueFrom(this.transformToObservable(result), { defaultValue: undefined });
    return told;
  }
}

export async function compile({ imports = [], ...metadata }: ModuleMetadata) {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const module = await Test.createTestingModule({
    ...metadata,
    imports: [...(inboxImports(database, { inbox: { parkAfter: 2 } }) ?? []), ...imports],
  }).compile();
  return { module, database, parked: module.get(ParkedMessageService) };
}

export async function start(metadata: ModuleMetadata, server = new CustomServer()) {
  const { module, ...rest } = await compile(metadata);
  const service = module.createNestMicroservice({ strategy: server, logger: false });
  onTestFinished(() => service.close());
  await service.listen();
  return { server, ...rest };
}
