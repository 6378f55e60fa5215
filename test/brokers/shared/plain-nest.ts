import { Controller } from '@nestjs/common';
import { EventPattern, type MicroserviceOptions } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import type { EventEncoder } from 'nestjs-transactional-outbox';
import { closedAfterTest } from './server-harness.js';

/** Writes what a Nest client sends. */
export const encodePacket: EventEncoder = ({ envelope }) => ({
  body: JSON.stringify({ pattern: envelope.type, data: envelope.payload }),
  contentType: 'application/json',
});

/** Runs a service without the library until the test ends. Returns the growing list of what its handler has received. */
export async function startPlainConsumer(options: MicroserviceOptions, pattern: string): Promise<unknown[]> {
  const received: unknown[] = [];
  @Controller()
  class Plain {
    @EventPattern(pattern)
    receive(data: unknown): void {
      received.push(data);
    }
  }
  const module = await Test.createTestingModule({ controllers: [Plain] }).compile();
  await closedAfterTest(module.createNestMicroservice(options)).listen();
  return received;
}
