import pg from 'pg';

const TABLES = ['book_tags', 'books', 'authors', 'tags', 'topics', 'notes', 'query-result-cache'];

const SEED = `
  ${TABLES.map((table) => `delete from "${table}";`).join('\n')}
  insert into authors (id, name, score, tenant) values (1, 'first', 10, 'a'), (2, 'second', 20, 'a'), (3, 'third', 30, 'b');
  insert into authors (id, name, tenant, "deletedAt") values (4, 'deleted', 'a', now());
  select setval('authors_id_seq', 4);
  insert into books (title, "authorId") values ('one', 1), ('two', 1);
  insert into tags values ('old'), ('unused');
  insert into book_tags values ('one', 'old');
  insert into topics (id, "parentId", mpath) values (1, null, '1.'), (2, 1, '1.2.');
  insert into "query-result-cache" (identifier, time, duration, query, result)
  values ('seeded', extract(epoch from now()) * 1000, 3600000, '', '[{"score": 99}]')`;

const ROWS = `
  select 'authors ' || (id, name, score, version, tenant, "deletedAt" is not null)::text as text from authors
  union all select 'cache ' || identifier from "query-result-cache"
  ${['book_tags', 'books', 'tags', 'topics', 'notes'].map((name) => `union all select '${name} ' || t::text from ${name} t`).join('\n')}`;

const TENANT = `nullif(current_setting('rls.tenant_id', true), '')`;

/** A superuser's session that TypeORM and the library do not know. */
export class Database {
  private readonly client: pg.Client;
  private seeded: string[] = [];

  constructor(url: string) {
    this.client = new pg.Client({ connectionString: url, options: '-c synchronous_commit=off' });
  }

  /** The policy shows every author if no tenant is set, so a statement that loses its tenant returns too much. */
  async prepare(): Promise<void> {
    await this.client.connect();
    await this.client.query(`
      alter table authors add tenant text default ${TENANT}, enable row level security, force row level security;
      create policy of_tenant on authors using (${TENANT} is null or tenant = ${TENANT});
      ${SEED}`);
    this.seeded = await this.rows();
  }

  async count(table: string): Promise<number> {
    return (await this.client.query(`select from ${table}`)).rowCount ?? 0;
  }

  /** Returns what differs from the seed, and restores the seed. */
  async takeChanges(): Promise<string[]> {
    const rows = await this.rows();
    const changes = [
      ...rows.filter((row) => !this.seeded.includes(row)).map((row) => `+ ${row}`),
      ...this.seeded.filter((row) => !rows.includes(row)).map((row) => `- ${row}`),
    ];
    await this.client.query(changes.length > 0 ? SEED : `select setval('authors_id_seq', 4)`);
    return changes;
  }

  private async rows(): Promise<string[]> {
    const { rows } = await this.client.query({ name: 'rows', text: ROWS });
    return rows.map(({ text }) => text).sort();
  }
}
