import { Type } from 'class-transformer';
import { IsIn, IsInt, IsOptional, IsString, Length, Matches, Max, Min } from 'class-validator';
import type { OrderStatus } from './order.entity.js';

export class PlaceOrderDto {
  @Matches(/^[A-Z0-9-]{1,40}$/, { message: 'sku must be 1 to 40 capital letters, digits or hyphens' })
  sku: string;

  @IsInt()
  @Min(1)
  @Max(1000)
  quantity: number;

  /** Price of the whole order. */
  @IsInt()
  @Min(1)
  @Max(100_000_000)
  amountCents: number;

  /** The customer whose webhook endpoints receive the order. */
  @IsOptional()
  @Matches(/^[\w-]{1,40}$/)
  customerId?: string;
}

export class CancelOrderDto {
  @IsString()
  @Length(1, 200)
  @Matches(/^\P{C}*$/u, { message: 'reason must not contain control characters' })
  reason: string;
}

export class ListOrdersDto {
  @IsOptional()
  @IsIn(['placed', 'paid', 'cancelled'])
  status?: OrderStatus;

  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(100)
  limit: number = 20;
}
