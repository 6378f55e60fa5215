/** The part of application.mjs that TypeScript tests use. */
export class Application {
  readonly folder: string;
  writeSource(name: string, text: string): Promise<void>;
  edit(name: string, change: (text: string) => string): Promise<void>;
  run(command: string, args: readonly string[], env?: Record<string, string>): Promise<string>;
}
