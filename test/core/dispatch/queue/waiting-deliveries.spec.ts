import { DeadLetterService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { setAsideSql } from '../../../../libs/outbox/src/core/dispatch/store/set-aside.sql.js';
import { byHand } from '../../../support/by-hand.js';
import { eventually } from '../../../support/eventually.js';
import {
  claimRequest,
  eventIdsOf,
  finalization,
  idsOf,
  mustClaim,
  type OutboxQueue,
  type QueueStore,
  startOutboxQueue,
  tableNames,
  tryClaim,
} from '../../../support/outbox-queue.js';

describe('deliveries behind a dead letter', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  let events: string[];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
    events = await queue.emitOrdered('o', 4);
    await queue.database.query('update outbox_delivery set status = 1, holds_key = true where id = 1');
  });
  afterEach(() => queue.close());

  it.each([
    'delete from outbox_delivery where id = 1',
    'update outbox_delivery set holds_key = false where id = 1',
    'update outbox_delivery set status = 2, holds_key = false where id = 1',
  ])(
    'are marked is_waiting, and can be claimed again after plain SQL changes the dead letter: %s',
    async (statement) => {
      expect(await tryClaim(store)).toBeUndefined();
      expect(await queue.database.query('select id from outbox_delivery where is_waiting')).toHaveLength(3);
      await queue.database.query(statement);
      expect(eventIdsOf(await mustClaim(store))).toEqual(events.slice(1));
    },
  );

  it('can be claimed if the dead letter is deleted while another transaction marks them is_waiting', async () => {
    let deleting: Promise<unknown> | undefined;
    await queue.dataSource.transaction(async (manager) => {
      await manager.query(setAsideSql(tableNames), ['memory', null, 100, []]);
      deleting = queue.dataSource.query('delete from outbox_delivery where id = 1');
      const waits = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
      await eventually(async () => expect(await queue.database.query(waits)).toHaveLength(1));
    });
    await deleting;
    expect(eventIdsOf(await mustClaim(store))).toEqual(events.slice(1));
  });

  it('are claimed after a redrive, even if they became dead letters while marked is_waiting', async () => {
    await tryClaim(store);
    await queue.database.query('update outbox_delivery set status = 1 where id = 3');
    await queue.database.query('delete from outbox_delivery where id <> 3');
    await queue.module.get(DeadLetterService).redrive({ ids: ['3'] }, byHand, { allowOutOfOrder: true });
    expect(eventIdsOf(await mustClaim(store))).toEqual([events[2]]);
  });

  it('must finish their running claim before a skipped dead letter that was redriven can be claimed', async () => {
    await queue.database.query('update outbox_delivery set holds_key = false, lease_version = 1 where id = 1');
    const later = await mustClaim(store);
    await queue.module.get(DeadLetterService).redrive({ ids: ['1'] }, byHand, { allowOutOfOrder: true });
    expect((await store.claim(claimRequest())).kind).not.toBe('claimed');
    await store.finalize(later, finalization({ delivered: idsOf(later) }));
    expect(eventIdsOf(await mustClaim(store))).toEqual([events[0]]);
  });
});
