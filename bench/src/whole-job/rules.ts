// The same rules for an order's event, as decorators and as a schema.
import { plainToInstance, Type } from 'class-transformer';
import { IsInt, IsString, Min, ValidateNested, validateSync } from 'class-validator';
import { z } from 'zod';
import type { Job } from './job.js';
import type { Fields } from './payload.js';

class CheckedLine {
  @IsString() sku: string;
  @IsString() title: string;
  @IsInt() @Min(1) quantity: number;
  @IsInt() priceCents: number;
}

export class CheckedFields {
  @IsString() id: string;
  @IsInt() order: number;
  @ValidateNested({ each: true }) @Type(() => CheckedLine) lines: CheckedLine[];
}

export const FIELDS_SCHEMA = z.object({
  id: z.string(),
  order: z.int(),
  lines: z.array(z.object({ sku: z.string(), title: z.string(), quantity: z.int().min(1), priceCents: z.int() })),
});

/** Validates as an application without the library would. */
export function validate(rules: NonNullable<Job['rules']>, fields: Fields): Fields {
  if (rules === 'zod') return FIELDS_SCHEMA.parse(fields);
  const instance = plainToInstance(CheckedFields, fields);
  if (validateSync(instance).length > 0) throw new Error(`order ${fields.order} is invalid`);
  return instance;
}
