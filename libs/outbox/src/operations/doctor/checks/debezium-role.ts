import { type Check, ok, problem, warning } from '../finding.js';

export const debeziumRoleCheck: Check = {
  name: 'debezium role',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const log = outbox.names.event;
    const role = await debezium.replication.role(debezium.role, log);
    if (role === undefined) {
      return problem(
        `there is no role "${debezium.role}"`,
        `\`create role "${debezium.role}" login replication password …\`.`,
      );
    }
    if (!role.mayReplicate && debezium.role === undefined) {
      return warning(
        `the current role, "${role.name}", lacks the replication privilege; the connector's role is unknown`,
        'Specify it with --debezium-role.',
      );
    }
    if (!role.mayReplicate) {
      return problem(
        `the role "${role.name}" lacks the replication privilege`,
        `\`alter role "${role.name}" replication\`.`,
      );
    }
    if (!role.mayLogIn) return problem(`the role "${role.name}" cannot log in`, `\`alter role "${role.name}" login\`.`);
    if (!role.mayRead) {
      return warning(
        `the role "${role.name}" cannot read the event log: it can stream changes, but cannot take a snapshot`,
        `\`grant select on ${log} to "${role.name}"\`, and usage on its schema.`,
      );
    }
    return ok(`"${role.name}" may log in, replicate and read the event log`);
  },
};
