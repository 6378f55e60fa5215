import 'reflect-metadata';
import type { Effect } from '../whole-job/job.js';
import { type Round, Rounds } from '../whole-job/rounds.js';
import { loadSide, type SideName } from '../whole-job/sides.js';

// Runs one side of the whole-job benchmark. It responds to each Round with a RoundResult.

const [side, effect, url] = process.argv.slice(2) as [SideName, Effect, string]; // given by the target
const rounds = new Rounds();
const startShop = await loadSide(side);
const shop = await startShop(url, effect, rounds.apply);

process.on('disconnect', () => process.exit(0));
process.on('message', async (round: Round) => process.send?.(await rounds.run(shop, round)));
process.send?.('ready');
