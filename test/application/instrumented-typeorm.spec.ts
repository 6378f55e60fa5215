import { randomUUID } from 'node:crypto';
import { TypeormInstrumentation } from '@opentelemetry/instrumentation-typeorm';
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import * as typeorm from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { wrapMethod } from '../../libs/outbox/src/core/support/wrap-method.js';
import { Order, startOutboxApp } from '../support/outbox-app.js';

it("OpenTelemetry's TypeORM instrumentation can be disabled and enabled, and the library's hooks stay", async () => {
  const exporter = new InMemorySpanExporter();
  const instrumentation = new TypeormInstrumentation({ enabled: false });
  instrumentation.setTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }));
  // TypeORM is loaded already, so the instrumentation's require hook would not see it.
  const files = instrumentation.getModuleDefinitions().flatMap((definition) => definition.files);
  const toggle = (step: 'patch' | 'unpatch'): void => {
    for (const file of files) file[step](typeorm);
  };
  toggle('patch');
  onTestFinished(() => toggle('unpatch'));
  const app = await startOutboxApp();
  onTestFinished(() => app.close());

  const spansOfSave = async (): Promise<number> => {
    exporter.reset();
    await app.orders.save({ id: randomUUID(), amountCents: 1 });
    return exporter.getFinishedSpans().filter(({ name }) => name.startsWith('save')).length;
  };
  // Only the hook of save() makes the commit wait for it.
  const commitsUnawaitedSave = async (): Promise<boolean> => {
    const id = randomUUID();
    await app.outbox.transaction(async (manager) => void manager.save(Order, { id, amountCents: 1 }));
    return app.orders.existsBy({ id });
  };

  const counts = [await spansOfSave()];
  for (const step of ['unpatch', 'patch', 'unpatch'] as const) {
    toggle(step);
    counts.push(await spansOfSave());
    expect(await commitsUnawaitedSave()).toBe(true);
  }
  expect(counts).toEqual([1, 0, 1, 0]);
});

// A call restores missing hooks when it begins, so the test above would not notice that one was gone until then.
it("a wrapper of the library stays when OpenTelemetry's instrumentation removes its own", () => {
  class Store {
    save(): string[] {
      return ['saved'];
    }
  }
  class StoreInstrumentation extends TypeormInstrumentation {
    patch(): void {
      this._wrap(Store.prototype, 'save', (save) => () => ['traced', ...save()]);
    }
    unpatch(): void {
      this._unwrap(Store.prototype, 'save');
    }
  }
  const instrumentation = new StoreInstrumentation({ enabled: false });
  instrumentation.patch();
  wrapMethod(Store.prototype, 'save', (save, self) => ['hooked', save.call(self)].flat());
  expect(new Store().save()).toEqual(['hooked', 'traced', 'saved']);
  instrumentation.unpatch();
  expect(new Store().save()).toEqual(['hooked', 'saved']);
});
