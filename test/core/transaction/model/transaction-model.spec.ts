import { fileURLToPath } from 'node:url';
import { describe } from 'vitest';
import { TIMEOUT_MS, testGeneratedPrograms } from './generated-programs.js';

describe('generated programs on TypeORM 1', { timeout: TIMEOUT_MS }, () =>
  testGeneratedPrograms(fileURLToPath(new URL('.', import.meta.url))),
);
