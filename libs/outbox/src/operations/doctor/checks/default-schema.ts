import { type Check, warning } from '../finding.js';

/** The library follows neither TypeORM's `schema` nor `search_path`, so applications separated that way share its tables. */
export const defaultSchemaCheck: Check = {
  name: 'default schema',
  isAtStart: true,
  async look({ database, outbox, inbox }) {
    const isOutboxDefault = outbox?.options?.usesDefaultSchema ?? outbox?.names.schema === '"public"';
    const modules = [
      ...(isOutboxDefault ? ['OutboxModule'] : []),
      ...(inbox?.usesDefaultSchema ? ['InboxModule'] : []),
    ];
    if (modules.length === 0) return undefined;
    const schema = await database.applicationSchema();
    if (schema === null || schema === 'public') return undefined;
    const names = modules.join(' and ');
    return warning(
      `the application uses schema "${schema}", but the tables of ${names} are in "public": another application in this database would share them, and could receive or suppress this one's events`,
      `Set schema: '${schema}' in ${names} and in the migrations. Existing tables are not moved: deliver pending events and copy the inbox's records first. To keep the tables where they are, set schema: 'public'.`,
    );
  },
};
