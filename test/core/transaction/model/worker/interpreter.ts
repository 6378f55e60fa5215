import { setTimeout } from 'node:timers/promises';
import type { EntityManager } from 'typeorm';
import type { Detached, Program, Scope, Step } from '../program.js';
import { NEVER, type Span } from '../trace.js';
import type { Operations } from './operations.js';

/** What a step can refer to. Outside a scope, there is nothing. */
interface Surroundings {
  readonly manager?: EntityManager;
  readonly bodyEnded?: Promise<void>;
  readonly scopeSettled?: Promise<void>;
  readonly outermostSettled?: Promise<void>;
}

/** Runs one program and records what happens. */
export class Interpreter {
  readonly spans: Record<number, Span> = {};
  private readonly running = new Set<Promise<unknown>>();
  /** Each entry starts a step that waits until nothing else is running. */
  private readonly postponed: (() => Promise<void>)[] = [];
  private clock = 0;

  constructor(private readonly operations: Operations) {}

  /** Resolves when everything that the program started has settled. */
  async run(program: Program): Promise<void> {
    this.track(this.runBody(program, {}));
    while (this.running.size > 0) {
      await Promise.allSettled(this.running);
      if (this.running.size === 0) this.startPostponed();
    }
  }

  private async runBody(body: Program, around: Surroundings): Promise<void> {
    for (const step of body) await this.runStep(step, around);
  }

  private runStep(step: Step, around: Surroundings): Promise<unknown> | undefined {
    switch (step.kind) {
      case 'delay':
        return step.unit === 'ms' ? setTimeout(step.length) : microtasks(step.length);
      case 'throw':
        throw new Error('planned');
      case 'try':
        return this.runBody(step.body, around).catch(() => undefined);
      case 'outside':
        return this.operations.library.outsideTransaction(() => this.runBody(step.body, around));
      case 'detached':
        return this.detach(step, around);
      case 'concurrent': {
        const branches = step.branches.map((branch) => this.track(this.runBody(branch, around)));
        if (step.via === 'all') return Promise.all(branches);
        return step.via === 'race' ? Promise.race(branches) : Promise.allSettled(branches);
      }
      case 'scope':
        return this.runScope(step, around);
      default: {
        const span = this.startSpan();
        this.spans[step.id] = span;
        return this.record(span, async () => {
          span.seen = await this.operations.send(step, around.manager);
        });
      }
    }
  }

  private runScope(step: Scope, around: Surroundings): Promise<unknown> {
    const bodyEnded = signal();
    const settled = signal();
    const span = this.startSpan();
    this.spans[step.id] = span;

    const body = (manager: EntityManager | undefined): Promise<void> => {
      const inside: Surroundings = {
        manager,
        bodyEnded: bodyEnded.promise,
        scopeSettled: settled.promise,
        outermostSettled: around.outermostSettled ?? settled.promise,
      };
      span.isAmbient = this.operations.isAmbient(manager);
      span.body = this.startSpan();
      // Tracked, because a canceled call may reject while its callback is still running.
      return this.track(this.record(span.body, () => this.runBody(step.body, inside)).finally(bodyEnded.resolve));
    };
    return this.record(span, () => this.operations.open(step, around.manager, body)).finally(settled.resolve);
  }

  private detach({ start, body }: Detached, around: Surroundings): undefined {
    const run = () => this.runBody(body, around);
    if (start === 'last') {
      // A continuation keeps the async context of this step.
      const turn = signal();
      const work = turn.promise.then(run);
      this.postponed.push(() => {
        turn.resolve();
        return work;
      });
      return;
    }
    const condition = {
      now: undefined,
      'after-body': around.bodyEnded,
      'after-scope': around.scopeSettled,
      'after-outermost': around.outermostSettled,
    }[start];
    this.track(condition === undefined ? run() : condition.then(run));
  }

  private startPostponed(): void {
    const start = this.postponed.shift();
    if (start !== undefined) this.track(start());
  }

  /** Also handles the rejection, so every unhandled rejection comes from the library. */
  private track<T>(work: Promise<T>): Promise<T> {
    const forget = () => this.running.delete(work);
    this.running.add(work);
    work.then(forget, forget);
    return work;
  }

  private startSpan(): Span {
    return { start: this.tick(), end: NEVER };
  }

  private async record(span: Span, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      span.error = String(error);
      throw error;
    } finally {
      span.end = this.tick();
    }
  }

  private tick(): number {
    this.clock += 1;
    return this.clock;
  }
}

async function microtasks(count: number): Promise<void> {
  for (let done = 0; done < count; done += 1) await Promise.resolve();
}

function signal(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((resolvePromise) => {
    resolve = resolvePromise;
  });
  return { promise, resolve };
}
