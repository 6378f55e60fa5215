import { NOTE } from './job.js';
import { aggregateOf } from './own-job.js';

export interface Line {
  sku: string;
  title: string;
  quantity: number;
  priceCents: number;
}

export interface Fields {
  id: string;
  order: number;
  note?: string;
  lines?: Line[];
}

let lineCount: number | undefined;

/** From now on, an event has this many lines of about 100 bytes. Without a number, it has a note instead. */
export function setLineCount(count: number | undefined): void {
  lineCount = count;
}

export function fieldsOf(order: number): Fields {
  const id = aggregateOf(order);
  if (lineCount === undefined) return { id, order, note: NOTE };
  return { id, order, lines: Array.from({ length: lineCount }, (_, line) => lineOf(order, line)) };
}

function lineOf(order: number, line: number): Line {
  return {
    sku: `sku-${order}-${line}`,
    title: `Squared notebook, edition ${line}`,
    quantity: 1 + (line % 5),
    priceCents: 450 + line,
  };
}
