/**
 * The bootstrap list for the nth producer. Clients start with the first broker and stay with it if it accepts the
 * connection, so a frozen first broker would otherwise block every new producer.
 */
export function rotateBrokers<Broker>(brokers: readonly Broker[], nth: number): Broker[] {
  const first = nth % brokers.length;
  return [...brokers.slice(first), ...brokers.slice(0, first)];
}
