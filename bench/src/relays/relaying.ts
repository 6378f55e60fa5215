import { type Relay, RelayService, type Transport } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { until } from '../measure/until.js';
import { BenchOrderEntity } from '../sides/business.js';
import { EmittingService } from '../sides/emitting-service.js';
import { type Library, startLibrary } from '../sides/library.js';

/** What an application that writes orders with an event consists of. */
export const WRITING = { entities: [BenchOrderEntity], providers: [EmittingService] };

/** An application with the defaults that emits, relays and dispatches; resolves when events travel by `relay`. */
export async function startRelaying(
  database: Pick<BenchDatabase, 'url'>,
  relay: Relay,
  transport: Transport,
): Promise<Library> {
  const library = await startLibrary(database, {
    ...WRITING,
    destination: { transport },
    dispatcher: { schedule: 'loop' },
    relay,
  });
  if (relay === 'poll') return library;
  const service = library.app.get(RelayService);
  const isRead = async (): Promise<boolean> => {
    const { reader, slotState } = await service.status();
    return reader !== undefined && slotState === 'active';
  };
  await until(isRead, { failure: 'no process started reading the WAL (it needs wal_level = logical)' });
  // To `wal-only` it would come by itself, some seconds later.
  if ((await service.status()).relay !== relay) await service.switchTo(relay, { by: 'bench', reason: 'to measure it' });
  return library;
}
