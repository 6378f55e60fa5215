import { aggregateRetention } from './aggregate-retention.js';
import { backfill } from './backfill.js';
import { emitOverhead } from './emit-overhead.js';
import { endToEnd } from './end-to-end.js';
import { endpoints } from './endpoints.js';
import { eventSearch } from './event-search.js';
import { heldBack } from './held-back.js';
import { largeBody } from './large-body.js';
import { longOutage } from './long-outage.js';
import { rawLoop } from './p1-raw-loop.js';
import { peers } from './p2-peers.js';
import { flat } from './p3-flat.js';
import { latency } from './p4-latency.js';
import { emit } from './p5-emit.js';
import { wakeUpThroughput } from './p6-wake-up-throughput.js';
import { ordered } from './p7-ordered.js';
import { redisStream } from './p8-redis-stream.js';
import { staleStatistics } from './p9-stale-statistics.js';
import { hotUpdates } from './p10-hot-updates.js';
import { inbox } from './p11-inbox.js';
import { http } from './p12-http.js';
import { memory } from './p13-memory.js';
import { retention } from './p16-retention.js';
import { relays } from './p17-relays.js';
import { relayLoad } from './p18-relay-load.js';
import { oneAggregate } from './p19-one-aggregate.js';
import { partitionedEmit } from './partitioned-emit.js';
import { scaleOut } from './scale-out.js';
import { scheduled } from './scheduled.js';
import { sizing } from './sizing.js';
import { slowReceiverBacklog, slowReceiverLatency } from './slow-receiver.js';
import type { Target } from './target.js';
import { unrelatedFind } from './unrelated-find.js';
import { webhookLog } from './webhook-log.js';
import { webhookBacklog, webhookRate } from './webhook-rate.js';
import { besideLastRelease, defaultListener, wholeJob } from './whole-job.js';

export const targets: readonly Target[] = [
  wholeJob,
  defaultListener,
  besideLastRelease,
  endToEnd,
  rawLoop,
  peers,
  slowReceiverLatency,
  slowReceiverBacklog,
  heldBack,
  endpoints,
  webhookRate,
  webhookBacklog,
  flat,
  latency,
  emit,
  emitOverhead,
  unrelatedFind,
  scheduled,
  eventSearch,
  webhookLog,
  longOutage,
  wakeUpThroughput,
  ordered,
  redisStream,
  staleStatistics,
  hotUpdates,
  inbox,
  largeBody,
  http,
  memory,
  backfill,
  aggregateRetention,
  scaleOut,
  sizing,
  retention,
  partitionedEmit,
  relays,
  relayLoad,
  oneAggregate,
];
