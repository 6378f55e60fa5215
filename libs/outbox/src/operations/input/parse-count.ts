import { InvalidInput, plainText } from './typed-text.js';

/** Reads `10000` or `10,000`. A dot is rejected: `1.000` could be one or a thousand. @throws InvalidInput */
export function parseCount(given: string, min: number, max: number): number {
  const text = plainText(given);
  const value = /^\+?(\d+|[1-9]\d{0,2}([,_ '’]\d{3})+)$/.test(text) ? Number(text.replaceAll(/\D/g, '')) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new InvalidInput(`must be a whole number from ${min} to ${max}.`);
}
