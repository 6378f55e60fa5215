import { Injectable } from '@nestjs/common';
import { OnOutboxEvent, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource, type EntityManager } from 'typeorm';
import { expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { ItemSold, sell, useApplications } from './listener-app.js';

const { start, logs } = useApplications();

it('a listener whose time ends before the response to its COMMIT logs an unknown outcome, and takes effect once', async () => {
  @Injectable()
  class Sales {
    constructor(private readonly dataSource: DataSource) {}

    @OnOutboxEvent('sales', ItemSold, { timeoutMs: 3000 })
    async onSold() {
      await this.dataSource.query('insert into sales default values');
      await stopReading(this.dataSource.manager);
    }
  }
  const app = await start({ outbox: { listeners: { transport: new InProcessTransport() } }, providers: [Sales] });
  const query = (sql: string) => app.get(DataSource).query(sql);
  await query('create table sales ()');
  await sell(app);
  await app.get(OutboxDispatcher).drain();
  await eventually(() => expect(logs.join()).toContain('during its COMMIT, so the outcome is unknown'));
  expect(logs.join()).not.toContain('rolled back');
  expect(await query('select from sales')).toHaveLength(1);

  await makeRetriesDue(app);
  await app.get(OutboxDispatcher).drain();
  expect(await query('select from outbox_delivery')).toEqual([]);
  expect(await query('select from sales')).toHaveLength(1);
});

async function stopReading({ queryRunner }: EntityManager) {
  const client = await queryRunner?.connect();
  client.connection.stream.pause();
}
