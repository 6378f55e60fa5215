import type { UserWorkspaceConfig, ViteUserConfig } from 'vitest/config';

type Project = UserWorkspaceConfig & { resolve: { alias: { find: RegExp; replacement: string }[] } };

/** Changes a release's vitest configuration, so that Node loads the library from its package instead of its sources. */
export function withPackedLibrary(config: { test: { projects: Project[] } }): ViteUserConfig {
  const projects = config.test.projects.map((project) => ({
    ...project,
    resolve: { alias: project.resolve.alias.filter(({ replacement }) => !replacement.includes('/libs/outbox/')) },
    test: { ...project.test, server: { deps: { external: [/\/libs\/outbox\/dist\//] } } },
  }));
  return { ...config, test: { ...config.test, projects } };
}
