import { randomUUID } from 'node:crypto';
import { type DynamicModule, Injectable, Module, type ModuleMetadata } from '@nestjs/common';
import {
  BackfillService,
  BacklogService,
  BlockedKeyService,
  ConfigurationError,
  DeadLetterService,
  DestinationService,
  EventLogService,
  getOutboxToken,
  InboxModule,
  InboxService,
  InjectOutbox,
  OperationLogService,
  OutboxDispatcher,
  OutboxHealthService,
  OutboxModule,
  type OutboxOptionsFactory,
  type OutboxRootOptions,
  OutboxService,
  PartitionService,
  RelayService,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { TestDatabase } from '../support/database.js';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted } from '../support/outbox-app.js';

/** Knows the transport, as a configuration service of the application knows addresses. */
@Injectable()
class Settings {
  static transport = new MemoryTransport();
  readonly options: OutboxRootOptions = outboxOptions(Settings.transport);
}

@Module({ providers: [Settings], exports: [Settings] })
class SettingsModule {}

@Injectable()
class OptionsFactory implements OutboxOptionsFactory {
  async createOutboxOptions(): Promise<OutboxRootOptions> {
    return outboxOptions(Settings.transport);
  }
}

@Injectable()
class FactoryWithDependency implements OutboxOptionsFactory {
  constructor(private readonly settings: Settings) {}

  createOutboxOptions(): OutboxRootOptions {
    return this.settings.options;
  }
}

@Module({ imports: [SettingsModule], providers: [FactoryWithDependency], exports: [FactoryWithDependency] })
class FactoryModule {}

@Injectable()
class Emitter {
  constructor(
    readonly outbox: OutboxService,
    @InjectOutbox() readonly injected: OutboxService,
  ) {}
}

@Injectable()
class Consumer {
  constructor(readonly inbox: InboxService) {}
}

@Module({ providers: [Emitter], exports: [Emitter] })
class FeatureModule {}

function featureModule(imports: NonNullable<ModuleMetadata['imports']>): DynamicModule {
  return { module: class Feature {}, imports, providers: [Emitter], exports: [Emitter] };
}

const WAYS: [string, () => DynamicModule][] = [
  ['forRoot', () => OutboxModule.forRoot(outboxOptions(Settings.transport))],
  [
    'forRootAsync with useFactory and inject',
    () =>
      OutboxModule.forRootAsync({
        imports: [SettingsModule],
        inject: [Settings],
        useFactory: async ({ options }: Settings) => options,
      }),
  ],
  ['forRootAsync with useClass', () => OutboxModule.forRootAsync({ useClass: OptionsFactory })],
  [
    'forRootAsync with useClass, its dependencies imported',
    () => OutboxModule.forRootAsync({ imports: [SettingsModule], useClass: FactoryWithDependency }),
  ],
  [
    'forRootAsync with useExisting',
    () => OutboxModule.forRootAsync({ imports: [FactoryModule], useExisting: FactoryWithDependency }),
  ],
];

describe('OutboxModule', () => {
  const harness = new ModuleHarness();
  let database: TestDatabase;
  beforeEach(async () => {
    Settings.transport = new MemoryTransport();
    database = await harness.database();
  });
  afterEach(() => harness.end());

  const emitAndDrain = async (outbox: OutboxService, dispatcher: OutboxDispatcher): Promise<void> => {
    const [id] = await outbox.transaction(() => outbox.emit(noted(randomUUID())));
    await dispatcher.drain();
    expect(Settings.transport.accepted.map(({ envelope }) => envelope.id)).toEqual([id]);
  };

  it.each(WAYS)('is available to modules that do not import it when registered by %s', async (_way, outbox) => {
    const module = await harness.start({ imports: [await harness.typeOrm(database), outbox(), FeatureModule] });
    const emitter = module.get(Emitter, { strict: false });
    expect(emitter.injected).toBe(emitter.outbox);
    expect(module.get(getOutboxToken(OutboxService))).toBe(emitter.outbox);
    await emitAndDrain(emitter.outbox, module.get(OutboxDispatcher));
  });

  it.each<[string, () => DynamicModule]>([
    ['forRoot', () => OutboxModule.forRoot({ isGlobal: false, ...outboxOptions(Settings.transport) })],
    ['forRootAsync', () => OutboxModule.forRootAsync({ isGlobal: false, useClass: OptionsFactory })],
  ])('is available only to the importing module if it is not global (%s)', async (_way, makeOutbox) => {
    const outbox = makeOutbox();
    const typeOrm = await harness.typeOrm(database);
    const module = await harness.start({ imports: [typeOrm, featureModule([outbox])] });
    await emitAndDrain(module.get(Emitter, { strict: false }).outbox, module.get(OutboxDispatcher, { strict: false }));
    await module.close();

    const other = harness.start({ imports: [await harness.typeOrm(database), makeOutbox(), featureModule([])] });
    await expect(other).rejects.toThrow(/can't resolve dependencies of the Emitter.*OutboxService/);
  });

  it('fails without a DataSource, and the error names what is missing', async () => {
    const started = harness.start({ imports: [OutboxModule.forRoot(outboxOptions())] });
    await expect(started).rejects.toThrow(/DataSource/);
  });

  it.each([
    [OutboxModule, Emitter],
    [InboxModule, Consumer],
  ])(
    'importing %o without forRoot() throws a ConfigurationError before injection into %o fails',
    async (module, needy) => {
      const failure = harness.start({ imports: [await harness.typeOrm(database), module], providers: [needy] });
      await expect(failure).rejects.toThrow(ConfigurationError);
      await expect(failure).rejects.toThrow(`Import ${module.name}.forRoot({ … })`);
    },
  );

  it('fails with an explanation if the options factory returns nothing', async () => {
    const nothing = (): OutboxRootOptions => undefined as unknown as OutboxRootOptions;
    const started = harness.start({
      imports: [await harness.typeOrm(database), OutboxModule.forRootAsync({ useFactory: nothing })],
    });
    await expect(started).rejects.toThrow('OutboxModule received no options. Pass at least { destinations, routes }.');
  });

  it('exports the services that applications use, and nothing else', () => {
    const exported: unknown[] = OutboxModule.forRoot(outboxOptions()).exports ?? [];
    expect(exported).toEqual([
      OutboxService,
      OutboxDispatcher,
      BackfillService,
      BacklogService,
      BlockedKeyService,
      DeadLetterService,
      DestinationService,
      EventLogService,
      OperationLogService,
      OutboxHealthService,
      PartitionService,
      RelayService,
      ReplayService,
      RetentionService,
    ]);
  });
});
