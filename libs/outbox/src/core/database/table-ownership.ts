import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';

/** By application, and then by DataSource. */
const registered = new WeakMap<object, Map<DataSource, Set<string>>>();
const running = new WeakMap<DataSource, Map<string, TableOwnership>>();

/**
 * Makes sure that one set of tables is served by one module only: a module that is imported twice would run two
 * dispatchers, and Nest makes two instances of two `forRoot()` calls. An application owns nothing until its dispatcher starts.
 * So a hot reload can create it while its predecessor runs, and a failed startup, after which Nest calls no shutdown hook,
 * does not block the next one.
 */
export class TableOwnership {
  /**
   * @param application any object that identifies the application.
   * @param tables texts that name the tables.
   * @throws ConfigurationError if the application has registered them already.
   */
  constructor(
    application: object,
    private readonly dataSource: DataSource,
    private readonly tables: readonly string[],
  ) {
    const ofApplication = registered.get(application) ?? new Map<DataSource, Set<string>>();
    const taken = ofApplication.get(dataSource) ?? new Set<string>();
    const repeated = tables.find((name) => taken.has(name));
    if (repeated !== undefined) {
      throw new ConfigurationError(
        `OutboxModule is registered twice for ${repeated}. Import OutboxModule.forRoot() once, in the root module; it is global, so feature modules need not import it.`,
      );
    }
    registered.set(application, ofApplication.set(dataSource, new Set([...taken, ...tables])));
  }

  /** @throws ConfigurationError if another application runs on the same DataSource and tables. */
  requireFree(): void {
    const owners = running.get(this.dataSource);
    const taken = this.tables.find((name) => (owners?.get(name) ?? this) !== this);
    if (taken !== undefined) {
      throw new ConfigurationError(
        `OutboxModule is registered twice for ${taken}: another application is running on the same DataSource. Close it before this one starts.`,
      );
    }
  }

  /** Owns the tables from now on, unless `start` fails. @throws the error of `requireFree()` */
  async acquireFor(start: () => Promise<void>): Promise<void> {
    this.requireFree();
    const owners = running.get(this.dataSource) ?? new Map<string, TableOwnership>();
    for (const name of this.tables) owners.set(name, this);
    running.set(this.dataSource, owners);
    try {
      await start();
    } catch (error) {
      this.release();
      throw error;
    }
  }

  release(): void {
    const owners = running.get(this.dataSource);
    for (const name of this.tables) if (owners?.get(name) === this) owners.delete(name);
  }
}
