import { aggregateRetention } from './aggregate-retention.js';
import { backfill } from './backfill.js';
import { emit } from './emit-cost.js';
import { endToEnd } from './end-to-end.js';
import { endpoints } from './endpoints.js';
import { inbox } from './inbox.js';
import { interfaces } from './interfaces.js';
import { flat } from './large-backlog.js';
import { largeBody } from './large-body.js';
import { lastReleaseCpu } from './last-release-cpu.js';
import { longOutage } from './long-outage.js';
import { memory } from './memory.js';
import { ordered } from './ordering.js';
import { partitionedEmit } from './partitioned-emit.js';
import { scaleOut } from './scale-out.js';
import { scheduled } from './scheduled.js';
import { sizing } from './sizing.js';
import type { Target } from './target.js';
import { besideLastRelease, unorderedJob } from './unordered-job.js';
import { unrelatedFind } from './unrelated-find.js';
import { webhookLog } from './webhook-log.js';
import { webhookBacklog, webhookRate } from './webhook-rate.js';
import { wholeJob } from './whole-job.js';

export const targets: readonly Target[] = [
  wholeJob,
  unorderedJob,
  interfaces,
  besideLastRelease,
  lastReleaseCpu,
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
