import type { Arguments } from '../arguments.js';
import { openCarrier } from '../brokers/open-carrier.js';
import type { Cleanup } from '../cleanup.js';
import { type AllFigures, differences, expectedFigures } from '../figures.js';
import type { Narrator } from '../narrator.js';
import { switchProblems } from '../relay/switch-figures.js';
import { DatabaseServer } from '../system/database-server.js';
import { SampleSystem } from '../system/sample-system.js';
import { DeliveryStory } from './delivery-story.js';
import { tellDualWrite } from './dual-write-story.js';
import { invite } from './invitation.js';
import { beginReading, tellSwitches } from './relay-story.js';
import { tellWebhook } from './webhook-story.js';

/** The first dispatcher dies after so many events, or after all of them where there are fewer. */
const SENT_BEFORE_DEATH = 3;

/** Tells everything. @returns one line for each figure that is not as it must be. */
export async function tellStory(
  { transport, relay, orders, deliveryOnly, once, json }: Arguments,
  narrator: Narrator,
  cleanup: Cleanup,
): Promise<string[]> {
  narrator.title('Transactional outbox: every committed event is delivered at least once, and takes effect once.');
  narrator.line('');
  const carrier = await openCarrier(transport, cleanup);
  narrator.say(`transport    ${carrier.description}`);
  const server = await DatabaseServer.open(process.env.DATABASE_URL, cleanup);
  narrator.say(`PostgreSQL   ${server.description}`);
  if (relay === 'wal') await server.requireLogicalWal();
  const system = await SampleSystem.create({ server, transport, relay, carrier, cleanup });
  await system.startApplications();
  narrator.say(`orders       ${system.ordersUrl}, API only`);
  narrator.say(
    `shipping     ${transport === 'in-process' ? 'in orders' : system.shippingUrl}, with the consumers "shipping" and "inventory"`,
  );

  if (relay === 'wal') await beginReading(system, narrator);

  const resent = Math.min(SENT_BEFORE_DEATH, orders);
  const { dualWrite, ...delivery } = expectedFigures(transport, orders, resent);
  const expected: AllFigures = deliveryOnly ? delivery : { ...delivery, dualWrite };
  const figures: AllFigures = {
    transport,
    ...(await new DeliveryStory(system, narrator).tell(expected, resent)),
    ...(deliveryOnly ? {} : { dualWrite: await tellDualWrite({ server, system, cleanup }, narrator) }),
  };
  if (!deliveryOnly) await tellWebhook(system, narrator);
  const switches = relay === 'wal' ? await tellSwitches(system, narrator) : undefined;
  const wrong = [...differences(figures, expected), ...(switches === undefined ? [] : switchProblems(switches))];
  narrator.line('');
  narrator.line(
    wrong.length === 0
      ? 'All counts were read from the databases and match the expected values.'
      : `WRONG: ${wrong.join('; ')}`,
  );
  if (!once) invite(system, narrator);
  if (json) narrator.line(JSON.stringify({ ...figures, ...(switches && { relay: switches }) }));
  return wrong;
}
