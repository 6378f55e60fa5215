import { relationsOf } from '../../../core/database/table-names.js';
import { type Check, warning } from '../finding.js';

/** The roles with which Supabase's Data API runs requests from browsers. */
const API_ROLES = ['anon', 'authenticated'];

/** Supabase grants every new table in `public` to these roles. Only a warning, because delivery works. */
export const apiRolesCheck: Check = {
  name: 'api roles',
  isAtStart: true,
  async look({ database, outbox, inbox }) {
    const relations = [...(outbox ? relationsOf(outbox.names) : []), ...(inbox?.relations ?? [])];
    const grants = await database.grants(relations, API_ROLES);
    if (grants.length === 0) return undefined;
    const exposed = distinct(grants.map(({ relation }) => relation));
    const roles = distinct(grants.map(({ role }) => `"${role}"`));
    const grantees = distinct(grants.map(({ grantee }) => grantee));
    const advice = [`As their owner, run \`revoke all on ${exposed.join(', ')} from ${grantees.join(', ')}\`.`];
    if (grantees.some((grantee) => !API_ROLES.includes(grantee))) {
      advice.push("First make sure that the application's role has grants of its own.");
    }
    const revocations = await database.defaultGrantRevocations(relations, API_ROLES);
    if (revocations.length > 0) {
      advice.push(
        `New partitions and tables get the same grants unless you also run \`${revocations.join('; ')}\`, which applies to the application's future tables too.`,
      );
    }
    return warning(
      `${roles.join(' and ')} can use ${exposed.length} of the library's tables, views and sequences: clients of a data API such as Supabase's may be able to read payloads and to forge or suppress events`,
      advice.join(' '),
    );
  },
};

function distinct(values: readonly string[]): string[] {
  return [...new Set(values)];
}
