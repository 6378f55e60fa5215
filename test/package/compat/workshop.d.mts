/** The part of workshop.mjs that TypeScript tests use. */
export class Workshop {
  static open(): Promise<Workshop>;
  close(): Promise<void>;
  pack(options: { isBuilt: boolean }): Promise<{ tarball: string }>;
}
