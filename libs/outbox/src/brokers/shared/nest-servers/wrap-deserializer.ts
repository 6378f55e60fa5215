/**
 * Returns a deserializer with another `deserialize` and the same other members. The original is not modified, because
 * the application may use it for other servers too.
 */
export function withDeserialize<Deserializer extends { readonly deserialize: unknown }>(
  deserializer: Deserializer,
  deserialize: Deserializer['deserialize'],
): Deserializer {
  return Object.create(deserializer, { deserialize: { value: deserialize, writable: true, configurable: true } });
}
