import { type DataSource, type EntityManager, In, Repository } from 'typeorm';
import { Author, Book, Note, Tag, Topic } from './entities.js';

/** What a service is given when it is created, before any transaction. */
export function injectedFrom(dataSource: DataSource) {
  return {
    dataSource,
    authors: dataSource.getRepository(Author),
    extended: dataSource.getRepository(Author).extend({
      rename(id: number, name: string) {
        return this.createQueryBuilder().update().set({ name }).where({ id }).execute();
      },
    }),
    subclass: new (class extends Repository<Author> {})(Author, dataSource.createEntityManager()),
  };
}

export interface Context extends ReturnType<typeof injectedFrom> {
  /** The manager that the style tells applications to use. */
  readonly manager: EntityManager;
  inAnotherRequest<Result>(work: () => Promise<Result>): Promise<Result>;
  countCommitted(table: string): Promise<number>;
}

const BY_ID = { order: { id: 'ASC' } } as const;
const MINUTE_MS = 60_000;
const insertAuthor = (manager: EntityManager, name: string) => manager.insert(Author, { name });
const cachedScore = (manager: EntityManager, cacheId: string) =>
  manager.createQueryBuilder(Author, 'a').select('score').where({ id: 1 }).cache(cacheId, MINUTE_MS).getRawMany();
const isolationOf = (manager: EntityManager) => manager.query('show transaction_isolation');
const clockOf = async (manager: EntityManager) => (await manager.query('select clock_timestamp()::text as now'))[0].now;
const nameOf = (error: Error) => error.name;

/** An operation does not use two ways to the same row, because in a transaction one could wait for the other's lock. */
export const OPERATIONS = {
  // Injected repositories
  'repository.findAndCount()': ({ authors }) => authors.findAndCount({ ...BY_ID, skip: 1, take: 5 }),
  'repository.save() of a new and a changed entity': ({ authors }) =>
    authors.save([{ name: 'new' }, { id: 1, score: 11 }]),
  'repository.upsert()': ({ authors }) => authors.upsert({ name: 'first', score: 12 }, ['name']),
  'repository.increment() and sum()': async ({ authors }) => [
    await authors.increment({ id: In([1, 3]) }, 'score', 5),
    await authors.sum('score'),
  ],
  'repository.remove()': async ({ authors }) =>
    authors.remove(await authors.find({ ...BY_ID, where: { id: In([2, 3]) } })),
  'repository.softRemove() and recover()': async ({ authors }) => [
    await authors.softRemove(await authors.findOneByOrFail({ id: 2 })),
    await authors.recover(await authors.findOneOrFail({ where: { id: 4 }, withDeleted: true })),
  ],
  'an extended repository': ({ extended }) => extended.rename(1, 'renamed'),
  'a subclass of Repository': ({ subclass }) => subclass.save({ name: 'new' }),
  ActiveRecord: async () => [await Tag.create({ name: 'new' }).save(), await Tag.count()],

  // The manager
  'manager.insert(), update() and delete()': async ({ manager }) => [
    await insertAuthor(manager, 'new'),
    await manager.update(Author, { name: 'new' }, { score: 1 }),
    await manager.delete(Author, [2, 3]),
  ],
  'manager.withRepository()': ({ manager, extended }) => manager.withRepository(extended).rename(1, 'renamed'),
  'manager.query()': ({ manager }) => manager.query('update authors set score = $1', [0]),
  'manager.clear()': async ({ manager }) => {
    await manager.save(Note, { text: 'new' });
    await manager.clear(Note);
    return manager.count(Note);
  },
  'save() in chunks, without a transaction': ({ manager }) =>
    manager.save(Author, [{ name: 'new' }, { name: 'newer' }], { chunk: 1, transaction: false }),
  'a tree repository': async ({ manager }) => {
    const topics = manager.getTreeRepository(Topic);
    await topics.save(topics.create({ id: 3, parent: { id: 2 } }));
    return topics.findTrees();
  },

  // The DataSource and its query builders
  'dataSource.query()': ({ dataSource }) => dataSource.query('update authors set score = 0'),
  'dataSource.query() with a runner': ({ dataSource, manager }) =>
    dataSource.query('update authors set score = $1', [0], manager.queryRunner),
  'the sql tag': ({ dataSource }) => dataSource.sql`insert into authors (name) values (${'new'}) returning tenant`,
  'createQueryBuilder().select()': ({ dataSource }) =>
    dataSource.createQueryBuilder().select('a.name').from(Author, 'a').orderBy('a.id').getRawMany(),
  'createQueryBuilder().insert()': ({ dataSource }) =>
    dataSource.createQueryBuilder().insert().into(Author).values({ name: 'new' }).orIgnore().execute(),
  'createQueryBuilder().update()': ({ dataSource }) =>
    dataSource.createQueryBuilder().update(Author).set({ score: 0 }).execute(),
  'createQueryBuilder().relation()': ({ dataSource }) =>
    dataSource.createQueryBuilder().relation(Book, 'tags').of('one').addAndRemove('unused', 'old'),
  'createQueryBuilder(runner).delete()': ({ dataSource, manager }) =>
    dataSource.createQueryBuilder(manager.queryRunner).delete().from(Author).where('score > 10').execute(),
  'createQueryBuilder(entity, alias).softDelete()': ({ dataSource }) =>
    dataSource.createQueryBuilder(Author, 'a').softDelete().where('score > 10').execute(),
  'createQueryBuilder(entity, alias, runner).restore()': ({ dataSource, manager }) =>
    dataSource.createQueryBuilder(Author, 'a', manager.queryRunner).restore().where({ id: 4 }).execute(),
  'a builder with useTransaction()': ({ manager }) =>
    manager.createQueryBuilder().update(Author).set({ score: 0 }).useTransaction(true).execute(),
  'a page of a join': ({ manager }) =>
    manager.createQueryBuilder(Book, 'b').leftJoinAndSelect('b.tags', 't').orderBy('b.title').take(1).getManyAndCount(),
  'a stream': async ({ manager }) => {
    const stream = await manager.createQueryBuilder(Book, 'b').select('title').orderBy('title').stream();
    return stream.toArray();
  },
  'a runner of its own': async ({ dataSource }) => {
    const runner = dataSource.createQueryRunner();
    try {
      return await insertAuthor(runner.manager, 'new');
    } finally {
      await runner.release();
    }
  },

  // Relations and subscribers
  'a cascading save()': ({ manager }) =>
    manager.save(Book, { title: 'new', author: { name: 'new' }, tags: [{ name: 'new' }, { name: 'old' }] }),
  'relations that are loaded by separate queries': ({ manager }) =>
    manager.find(Book, { where: { title: 'one' }, relations: { tags: true }, relationLoadStrategy: 'query' }),
  'a lazy relation': async ({ manager }) => {
    await manager.insert(Book, { title: 'new', author: { id: 2 } });
    return (await manager.findOneByOrFail(Author, { id: 2 })).books;
  },
  'a lazy relation that another request reads': async ({ manager, inAnotherRequest, countCommitted }) => {
    const author = await manager.findOneByOrFail(Author, { id: 1 });
    await manager.insert(Book, { title: 'new', author: { id: 1 } });
    const books = await inAnotherRequest(() => author.books);
    return { uncommitted: books.length - (await countCommitted('books')) };
  },
  'a subscriber that writes': ({ manager }) => manager.insert(Note, { text: 'new' }),
  'a subscriber that throws': ({ manager }) => manager.save(Note, { text: 'forbidden' }),
  'save() with data, and then without': async ({ manager }) => [
    await manager.save(Note, { text: 'a' }, { data: { user: 'a' } }),
    await manager.save(Note, { text: 'b' }),
  ],
  // Not the style's manager, because in plain TypeORM the saves of one transaction overwrite each other's data.
  'concurrent save() calls with data': ({ dataSource }) =>
    Promise.all(
      ['a', 'b', 'c'].map((user) => dataSource.createEntityManager().save(Note, { text: user }, { data: { user } })),
    ),

  // Locks and failures
  'a pessimistic lock': ({ dataSource }) =>
    dataSource.transaction((manager) => manager.find(Author, { ...BY_ID, lock: { mode: 'pessimistic_write' } })),
  'an optimistic lock that fails': ({ authors }) =>
    authors.findOne({ where: { id: 1 }, lock: { mode: 'optimistic', version: 2 } }),
  'a unique violation': ({ manager }) => manager.save(Author, [{ name: 'new' }, { name: 'first' }]),
  'a syntax error': ({ dataSource }) => dataSource.query('select from from'),
  'a caught SQL error': ({ manager }) => insertAuthor(manager, 'first').catch(nameOf),

  // Nested transactions
  'a nested transaction': ({ manager }) => manager.transaction((nested) => insertAuthor(nested, 'new')),
  'a nested transaction that fails': async ({ manager }) => [
    await insertAuthor(manager, 'kept'),
    await manager
      .transaction((nested) => insertAuthor(nested, 'undone').then(() => insertAuthor(nested, 'first')))
      .catch(nameOf),
  ],
  'a higher isolation level': ({ dataSource }) => dataSource.transaction('SERIALIZABLE', isolationOf),
  'an isolation level in lower case': ({ dataSource }) => dataSource.transaction('serializable' as never, isolationOf),

  // The query cache
  'a cached read that finds an entry': ({ manager }) => cachedScore(manager, 'seeded'),
  'a cached read that stores an entry': async ({ manager }) => ({
    rows: await cachedScore(manager, 'new'),
    entries: await manager.query(`select identifier from "query-result-cache" where identifier = 'new'`),
  }),
  'a cached read after a write': async ({ manager }) => {
    await manager.query('update authors set score = 999 where id = 1');
    return cachedScore(manager, 'new');
  },
  'a cached read between two writes': async ({ manager }) => [
    await manager.update(Author, 1, { score: 999 }),
    await cachedScore(manager, 'new'),
    await manager.update(Author, 1, { score: 11 }),
  ],
  'queryResultCache.remove()': async ({ dataSource }) => dataSource.queryResultCache?.remove(['seeded']),

  // The clock and the server
  'now() and @UpdateDateColumn': async ({ manager }) => {
    const before = await clockOf(manager);
    await manager.update(Author, 1, { score: 11 });
    return manager.query('select now() > $1 as now, "updatedAt" > $1 as updated from authors where id = 1', [before]);
  },
  'the server of a read': ({ authors }) =>
    authors.createQueryBuilder().select(`current_setting('application_name')`, 'server').limit(1).getRawOne(),
} satisfies Record<string, (context: Context) => Promise<unknown>>;

export type OperationName = keyof typeof OPERATIONS;
