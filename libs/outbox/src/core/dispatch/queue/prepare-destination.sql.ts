import { LANES } from '../../database/lanes.js';
import type { OutboxNames } from '../../database/table-names.js';

/** Makes destination $1 and its lanes exist. Neither locks nor waits for rows that exist; zero rows mean that they were there. */
export function prepareDestinationSql(names: OutboxNames): string {
  return `with known as (
  insert into ${names.destination} (destination)
  select $1::text where not exists (select from ${names.destination} where destination = $1::text)
  on conflict do nothing
)
insert into ${names.lane} (destination, lane)
select $1::text, lane from generate_series(0, ${LANES - 1}) as lane
where (select count(*) from ${names.lane} where destination = $1::text) < ${LANES}
on conflict do nothing`;
}
