import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { LAST_RELEASE } from '../versions.js';
import { installPrograms } from './programs.js';

export interface Emission {
  readonly schema?: string;
  /** The destinations of the steps. */
  readonly to?: readonly string[];
  readonly delayMs?: number;
  readonly steps?: readonly { readonly orderId: string; readonly step: number }[];
  /** The users who get a `user.reset-requested`. */
  readonly resets?: readonly string[];
}

/** Emits in a process that runs the last release. */
export async function emitByLastRelease(url: string, emission: Emission): Promise<void> {
  const { old } = await installPrograms(LAST_RELEASE, 'emitter-app.ts');
  const env = { ...process.env, DATABASE: url, EMISSION: JSON.stringify(emission) };
  await promisify(execFile)(process.execPath, [old], { env });
}
