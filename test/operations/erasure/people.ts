import { Type } from 'class-transformer';
import { IsEmail, IsOptional } from 'class-validator';
import { AggregateId, OutboxEvent, Sensitive } from 'nestjs-transactional-outbox';
import type { TestDatabase } from '../../support/database.js';

export class Contact {
  @Sensitive()
  phone: string;

  label: string;
}

@OutboxEvent('customer.changed', { aggregate: 'customer', ordered: true })
export class CustomerChanged {
  @AggregateId()
  customerId: string;

  /** Not marked, so that stored errors can quote it. */
  note?: string;

  @Sensitive()
  @IsOptional()
  @IsEmail({}, { message: '$value is not an address' })
  email?: string;

  @Sensitive('street')
  address?: { street: string; city: string };

  @Type(() => Contact)
  contacts?: Contact[];
}

export function changed(customerId: string, fields: Partial<CustomerChanged> = {}): CustomerChanged {
  return Object.assign(new CustomerChanged(), { customerId, ...fields });
}

export function customer(aggregateId: string): { aggregateType: string; aggregateId: string } {
  return { aggregateType: 'customer', aggregateId };
}

/** Each `table.column` that contains the value, as text or as bytes. */
export async function columnsWith({ query }: Pick<TestDatabase, 'query'>, value: string): Promise<string[]> {
  const columns = await query<{ relation: string; name: string }>(
    `select c.relname as relation, a.attname as name from pg_class c join pg_attribute a on a.attrelid = c.oid
     where c.relnamespace = 'public'::regnamespace and c.relkind = 'r' and a.attnum > 0 and not a.attisdropped`,
  );
  const searches = columns.map(
    ({ relation, name }) =>
      `select '${relation}.${name}' as place from "${relation}" where strpos("${name}"::text, $1) > 0 or strpos("${name}"::text, $2) > 0`,
  );
  const found = await query<{ place: string }>(searches.join(' union '), [value, Buffer.from(value).toString('hex')]);
  return found.map(({ place }) => place).sort();
}
