import type { UserWorkspaceConfig, ViteUserConfig } from 'vitest/config';

type Project = UserWorkspaceConfig & { resolve: { alias: { find: RegExp; replacement: string }[] } };

/** This setup file of 0.8.0 patches a class that the package does not export. */
const PATCHES_SOURCES = 'test/support/stall-watches.ts';

/** Changes a release's vitest configuration, so that Node loads the library from its package instead of its sources. */
export function withPackedLibrary(config: { test: { projects: Project[] } }): ViteUserConfig {
  const projects = config.test.projects.map((project) => ({
    ...project,
    resolve: { alias: project.resolve.alias.filter(({ replacement }) => !replacement.includes('/libs/outbox/')) },
    test: {
      ...project.test,
      setupFiles: [project.test?.setupFiles ?? []].flat().filter((file) => file !== PATCHES_SOURCES),
      server: { deps: { external: [/\/libs\/outbox\/dist\//] } },
    },
  }));
  return { ...config, test: { ...config.test, projects } };
}
