import type { TestProject } from 'vitest/node';
import { prepareFor } from './runner/prepare.js';

/** Builds and installs what the chosen test files need, then provides PostgreSQL. */
export default async function setUp(project: TestProject): Promise<() => Promise<void>> {
  prepareFor(project.vitest.state.getPaths());
  project.onTestsRerun((specifications) => prepareFor(specifications.map(({ moduleId }) => moduleId)));

  // Imported late, because it imports a package that has just been built.
  const { provideDatabaseServer } = await import('./runner/database-server.js');
  return provideDatabaseServer(project);
}
