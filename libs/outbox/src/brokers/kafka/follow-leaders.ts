import { pause } from '../../core/support/runtime/wait.js';
import { isStaleMetadata } from './kafka-failure.js';

const DELAYS_MS = [50, 200, 500, 1000];

/** Repeats a whole request while a leader moves or a topic is being created, so that neither spends an attempt. */
export async function followLeaders(send: () => Promise<unknown>): Promise<unknown> {
  for (const delayMs of DELAYS_MS) {
    try {
      return await send();
    } catch (error) {
      if (!isStaleMetadata(error)) throw error;
    }
    await pause(delayMs);
  }
  return send();
}
