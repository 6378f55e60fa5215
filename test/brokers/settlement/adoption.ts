import { Controller, ParseIntPipe, type Type, UseGuards } from '@nestjs/common';
import {
  type ClientProxy,
  EventPattern,
  MessagePattern,
  type MicroserviceOptions,
  Payload,
} from '@nestjs/microservices';
import { Inbox, InboxEnvelope, InboxTransaction, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { lastValueFrom } from 'rxjs';
import type { EntityManager } from 'typeorm';
import { expect, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { publish, type Queue, startConsumer, UNORDERED } from './consumer.js';

/** More than the `prefetchCount` of the RabbitMQ test. */
const BURST = 25;

interface Adoption {
  readonly queue: Pick<Queue, 'transport' | 'pattern' | 'remaining'>;
  /** Sends to the patterns `user.created` and `sum`. */
  readonly client: Pick<ClientProxy, 'emit' | 'send'>;
  /** The server with Nest's defaults. */
  readonly before: MicroserviceOptions;
  /** What the refusal and the log must advise. */
  readonly advice: string;
  /** Applies the page to a controller without the inbox, and returns the server that the page describes. */
  followPage(ordinary: Type): MicroserviceOptions;
}

/** Adds an inbox handler to a service with ordinary handlers. A handler then fails, the database fails, and the service restarts. */
export async function expectAdoption({ queue, client, before, advice, followPage }: Adoption): Promise<void> {
  const users: number[] = [];
  const isAllowed = vi.fn(() => true);
  const ship = vi.fn();

  const ordinaryController = () => {
    @Controller()
    class Users {
      @EventPattern('user.created')
      onUser(@Payload('id') id: number) {
        users.push(id);
      }

      @MessagePattern('sum')
      @UseGuards({ canActivate: isAllowed })
      sum(@Payload('a', ParseIntPipe) a: number) {
        if (a < 0) throw new Error('negative');
        return { sum: a + 1 };
      }
    }
    return Users;
  };

  @Controller()
  class Shipping {
    @EventPattern<string>(queue.pattern)
    @Inbox('shipping')
    async onOrder(@InboxEnvelope() { id }: ReceivedEvent, @InboxTransaction() manager: EntityManager) {
      await manager.query('insert into shipped values ($1)', [id]);
      await ship();
    }
  }

  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table shipped (id text)');
  const startAdopted = () => {
    const ordinary = ordinaryController();
    return startConsumer(followPage(ordinary), [ordinary, Shipping], { database });
  };
  const sentUsers: number[] = [];
  const sentOrders: string[] = [];
  const sendUsers = async () => {
    for (let count = 0; count < BURST; count += 1) {
      const id = sentUsers.length;
      sentUsers.push(id);
      await lastValueFrom(client.emit('user.created', { id }));
    }
  };
  const sendOrders = async () => {
    for (let count = 0; count < 5; count += 1) sentOrders.push((await publish(queue, UNORDERED)).id);
  };
  const ask = (a: unknown) => lastValueFrom(client.send('sum', { a }));
  const expectUsers = () => expect.poll(() => users).toEqual(sentUsers);
  const shipped = async () => (await database.query('select id from shipped')).map(({ id }) => id).sort();

  const original = await startConsumer(before, [ordinaryController()], { database });
  await sendUsers();
  await expectUsers();
  expect(await ask(1)).toEqual({ sum: 2 });
  await expect.poll(queue.remaining).toBe(0);
  await original.close();
  expect(original.logged(/Users\.onUser/)).toEqual([]);

  const message = new RegExp(`Users\\.onUser, Users\\.sum\\. .*${advice}`);
  await expect(startConsumer(before, [ordinaryController(), Shipping], { database })).rejects.toThrow(message);

  await sendUsers();
  const first = await startAdopted();
  expect(first.logged(message)).toEqual([expect.stringMatching(/^log: /)]);
  ship.mockRejectedValueOnce(new Error('out of stock'));
  await sendOrders();
  await expect.poll(shipped).toEqual(sentOrders.toSorted());

  await shutOut(database);
  await sendOrders();
  await expect.poll(first.health).toMatchObject({ status: 'down' });
  await sendUsers();
  await expectUsers();
  // The handler, a pipe and a guard each refuse a request.
  await expect(ask(-1)).rejects.toMatchObject({ status: 'error' });
  await expect(ask('one')).rejects.toMatchObject({ status: 'error' });
  isAllowed.mockReturnValueOnce(false);
  await expect(ask(1)).rejects.toMatchObject({ message: 'Forbidden resource' });
  await first.close();

  await sendUsers();
  await sendOrders();
  await letInAgain(database);
  isAllowed.mockClear();
  const second = await startAdopted();
  expect(await ask(2)).toEqual({ sum: 3 });
  await expect.poll(shipped).toEqual(sentOrders.toSorted());
  await expectUsers();
  await expect.poll(queue.remaining).toBe(0);
  await second.close();
  expect(isAllowed, 'no request is repeated').toHaveBeenCalledOnce();
}
