import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const LIBRARY = fileURLToPath(new URL('../../libs/outbox', import.meta.url));

/** What npm says of a package that it has packed. */
export interface PackedLibrary {
  readonly filename: string;
  readonly integrity: string;
  readonly files: readonly { readonly path: string }[];
}

/** Packs the library as it is built now. A dry run only tells what would be packed. */
export async function packLibrary(
  where: { readonly folder: string } | { readonly isDryRun: true },
): Promise<PackedLibrary> {
  const target = 'folder' in where ? ['--pack-destination', where.folder] : ['--dry-run'];
  // Without its script: that builds the library anew, below the feet of other tests.
  const answer: unknown = JSON.parse(await npm('pack', LIBRARY, '--json', '--ignore-scripts', ...target));
  // Older versions of npm print a list, newer ones an object by name; each holds the one package.
  const [packed] = Object.values(answer as Record<string, PackedLibrary>);
  if (packed === undefined) throw new Error('npm pack has packed nothing.');
  return packed;
}

/** @returns what npm prints. @throws with what it complains about. */
export async function npm(...args: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)('npm', args, { maxBuffer: 16_000_000 });
  return stdout;
}
