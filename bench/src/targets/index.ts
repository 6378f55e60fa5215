import { aggregateRetention } from './aggregate-retention.js';
import { backfill } from './backfill.js';
import { endToEnd } from './end-to-end.js';
import { endpoints } from './endpoints.js';
import { largeBody } from './large-body.js';
import { longOutage } from './long-outage.js';
import { flat } from './p3-flat.js';
import { emit } from './p5-emit.js';
import { ordered } from './p7-ordered.js';
import { inbox } from './p11-inbox.js';
import { memory } from './p13-memory.js';
import { partitionedEmit } from './partitioned-emit.js';
import { scaleOut } from './scale-out.js';
import { scheduled } from './scheduled.js';
import { sizing } from './sizing.js';
import type { Target } from './target.js';
import { unrelatedFind } from './unrelated-find.js';
import { webhookLog } from './webhook-log.js';
import { webhookBacklog, webhookRate } from './webhook-rate.js';
import { besideLastRelease, wholeJob } from './whole-job.js';

export const targets: readonly Target[] = [
  wholeJob,
  besideLastRelease,
  endToEnd,
  endpoints,
  webhookRate,
  webhookBacklog,
  flat,
  emit,
  unrelatedFind,
  scheduled,
  webhookLog,
  longOutage,
  ordered,
  inbox,
  largeBody,
  memory,
  backfill,
  aggregateRetention,
  scaleOut,
  sizing,
  partitionedEmit,
];
