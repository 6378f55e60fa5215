import { defineConfig } from 'vitest/config';
import { quickTests } from './test/support/runner/quick.js';
import full, { shared } from './vitest.config.js';

export default defineConfig({
  test: { ...full.test, projects: [{ ...shared, test: { ...shared.test, include: quickTests() } }] },
});
