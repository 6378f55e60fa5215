import { emit } from './emit-cost.js';
import { inbox } from './inbox.js';
import { interfaces } from './interfaces.js';
import { lastReleaseCpu } from './last-release-cpu.js';
import { longOutage } from './long-outage.js';
import { memory } from './memory.js';
import { sizing } from './sizing.js';
import type { Target } from './target.js';
import { besideLastRelease, unorderedJob } from './unordered-job.js';
import { unrelatedFind } from './unrelated-find.js';
import { wholeJob } from './whole-job.js';

export const targets: readonly Target[] = [
  wholeJob,
  unorderedJob,
  interfaces,
  besideLastRelease,
  lastReleaseCpu,
  emit,
  unrelatedFind,
  longOutage,
  inbox,
  memory,
  sizing,
];
