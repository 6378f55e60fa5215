const LOOK_EVERY_MS = 20;

/**
 * Looks again and again until it is so.
 *
 * @param failure what is wrong when it never is, for example `the backlog was not drained`.
 */
export async function until(
  isSo: () => boolean | Promise<boolean>,
  { failure, withinMs = 60_000 }: { readonly failure: string; readonly withinMs?: number },
): Promise<void> {
  const deadline = performance.now() + withinMs;
  while (!(await isSo())) {
    if (performance.now() > deadline) throw new Error(`${failure} within ${withinMs} ms, so the measurement is void`);
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  }
}
