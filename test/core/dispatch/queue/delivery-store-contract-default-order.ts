import { describe, expect, it } from 'vitest';
import {
  byHand,
  claimRequest,
  DESTINATION,
  dead,
  type Emitted,
  finalization,
  idsOf,
  mustClaim,
  type StoreUnderTest,
} from '../../../support/store-under-test.js';

const UNNUMBERED: Emitted = { aggregate: 'a', isNumbered: false };

export function defaultOrderCases(store: () => StoreUnderTest): void {
  const claimAgain = async (): Promise<string> => (await store().deliveries.claim(claimRequest())).kind;

  describe('ordered deliveries without a sequence', () => {
    it('share one order with numbered ones, and have "isOrdered" in their envelopes', async () => {
      await store().emit(UNNUMBERED, { aggregate: 'a' }, {});
      const { deliveries } = await mustClaim(store());
      expect(deliveries.map(({ envelope }) => [envelope?.sequence, envelope?.isOrdered])).toEqual([
        [undefined, true],
        [1n, true],
        [undefined, undefined],
      ]);
      expect(deliveries[0]?.orderingKey).toBe(deliveries[1]?.orderingKey);
    });

    it('wait for a running one in front of which they become visible', async () => {
      const late = await store().beginCommit(UNNUMBERED, UNNUMBERED);
      await store().emit(UNNUMBERED);
      const running = await mustClaim(store());
      await late.commit();
      const later = await store().emit(UNNUMBERED);
      expect(await claimAgain()).toBe('contended');

      await store().deliveries.finalize(running, finalization({ delivered: idsOf(running) }));
      expect(idsOf(await mustClaim(store()))).toEqual([...late.ids, ...later]);
    });

    it('go first when the lease of that one has expired', async () => {
      const late = await store().beginCommit(UNNUMBERED);
      const expired = await store().emit(UNNUMBERED);
      await mustClaim(store(), { leaseMs: 1000 });
      await late.commit();
      await store().passTime(1001);
      expect(idsOf(await mustClaim(store()))).toEqual([...late.ids, ...expired]);
    });

    it('wait for a running one when they are redriven after it has passed them', async () => {
      const [first = ''] = await store().emit(UNNUMBERED, UNNUMBERED);
      await store().deliveries.finalize(await mustClaim(store(), { batchSize: 1 }), dead(first, { blocks: false }));
      await mustClaim(store());
      await store().deadLetters.redrive({ ids: [first] }, byHand);
      expect(await claimAgain()).toBe('contended');
    });

    it('leave their order in a sweep with "isUnordered", unlike numbered ones', async () => {
      const numbered: Emitted = { aggregate: 'b' };
      const [first = '', second = '', freed] = await store().emit(UNNUMBERED, numbered, UNNUMBERED, numbered);
      const heads = await mustClaim(store(), { batchSize: 2 });
      await store().deliveries.finalize(heads, finalization({ dead: [...dead(first).dead, ...dead(second).dead] }));
      await store().deliveries.sweep(DESTINATION, 1);
      expect(await claimAgain()).toBe('nothing');

      await store().deliveries.sweep(DESTINATION, 1, { isUnordered: true });
      const { deliveries } = await mustClaim(store());
      expect(deliveries.map(({ id, envelope }) => [id, envelope?.isOrdered])).toEqual([[freed, undefined]]);
    });
  });
}
