/**
 * An expression: whether the role `r`, a row of `pg_roles`, may use replication slots. On Amazon RDS and Aurora no role
 * has the attribute REPLICATION; members of `rds_replication` have the same rights.
 */
export const MAY_REPLICATE = `(r.rolsuper or r.rolreplication or exists (
    select from pg_roles g where g.rolname = 'rds_replication' and pg_has_role(r.oid, g.oid, 'member')
  ))`;
