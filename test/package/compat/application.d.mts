/** The part of application.mjs that TypeScript tests use. */
export class Application {
  constructor(folder: string, definition: { dependencies: Record<string, string>; installer?: string });
  readonly folder: string;
  install(library: string): Promise<void>;
  writeSource(name: string, text: string): Promise<void>;
  edit(name: string, change: (text: string) => string): Promise<void>;
  run(command: string, args: readonly string[], env?: Record<string, string>): Promise<string>;
}
