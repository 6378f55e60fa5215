import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SerializedError, TestModule, Vitest } from 'vitest/node';
import type { Reporter } from 'vitest/reporters';

declare module 'vitest' {
  interface ProvidedContext {
    /** Where `holdLog()` writes each log, under the id of its test file. Without it, every log is printed as it is written. */
    logFolder: string | undefined;
  }
}

/**
 * Prints the log of each test file that has failed, has caused an unhandled error, or did not finish because its process
 * died. It prints the log of the whole file, because tests often share an application.
 */
export default class FailureLogReporter implements Reporter {
  private readonly folder = mkdtempSync(join(tmpdir(), 'outbox-test-logs-'));

  onInit(vitest: Vitest): void {
    if (process.env.OUTBOX_TEST_LOG !== 'all') vitest.provide('logFolder', this.folder);
    process.once('exit', () => rmSync(this.folder, { recursive: true, force: true }));
  }

  onTestModuleEnd(module: TestModule): void {
    if (module.state() === 'failed') this.printLog(module);
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    for (const module of modules) {
      const hasThrown = unhandledErrors.some((error) => error.VITEST_TEST_PATH === module.moduleId);
      if (hasThrown || !['passed', 'skipped'].includes(module.state())) this.printLog(module);
      else rmSync(join(this.folder, module.id), { force: true });
    }
  }

  private printLog({ id, project, relativeModuleId }: TestModule): void {
    const file = join(this.folder, id);
    if (!existsSync(file)) return;
    process.stdout.write(`\nThe log of ${relativeModuleId} (${project.name}):\n${readFileSync(file, 'utf8')}\n`);
    rmSync(file);
  }
}
