/** The part of workshop.mjs that TypeScript tests use. */
export class Workshop {
  readonly folder: string;
  static open(): Promise<Workshop>;
  close(): Promise<void>;
  pack(options: { isBuilt: boolean }): Promise<{ tarball: string }>;
}
export const QUIET: readonly string[];
export function run(command: string, args: readonly string[], options: object): Promise<string>;
