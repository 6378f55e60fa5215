import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { installNest11, NEST_11 } from '../../support/nest-11.js';
import { entries } from '../entries.js';

// The compiler writes an inferred type as the pinned Nest declares it, which an older Nest may not understand.
it('the declarations compile with Nest 11 and TypeORM 0.3 without skipLibCheck', { timeout: 600_000 }, async () => {
  await installNest11();
  const library = join(NEST_11, 'node_modules/nestjs-transactional-outbox');
  const program = ts.createProgram(
    entries.map(({ types }) => join(library, types)),
    { strict: true, module: ts.ModuleKind.NodeNext, types: ['node'] },
  );
  const files = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(library));
  const errors = files.flatMap((file) => program.getSemanticDiagnostics(file));

  expect(files.length).toBeGreaterThan(entries.length);
  expect(ts.formatDiagnostics(errors, ts.createCompilerHost({}))).toBe('');
});
