import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Test } from '@nestjs/testing';
import { InboxModule, OutboxModule } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished, vi } from 'vitest';
import { captureLog } from '../support/capture-log.js';

const MODULES = {
  inbox: () => InboxModule.forRoot({}),
  outbox: () => OutboxModule.forRoot({ destinations: {}, routes: [] }),
};

it.each([
  ['typeorm', 'outbox'],
  ['class-transformer', 'inbox'],
  ['@nestjs/core', 'inbox'],
] as const)('the startup error names a second copy of %s before injection fails in the %s', async (peer, module) => {
  const directory = mkdtempSync(join(tmpdir(), 'outbox-peers-'));
  onTestFinished(() => {
    vi.restoreAllMocks();
    rmSync(directory, { recursive: true });
  });
  mkdirSync(join(directory, 'node_modules', peer), { recursive: true });
  writeFileSync(join(directory, 'node_modules', peer, 'package.json'), '{}');
  mkdirSync(join(directory, 'node_modules/@nestjs'), { recursive: true });
  symlinkSync(resolve('node_modules/@nestjs/common'), join(directory, 'node_modules/@nestjs/common'));
  const { argv } = process;
  onTestFinished(() => {
    process.argv = argv;
  });
  if (module === 'outbox') process.argv = ['node', join(directory, 'dist/main.js')];
  else vi.spyOn(process, 'cwd').mockReturnValue(directory);
  const logged = captureLog('error');
  await expect(Test.createTestingModule({ imports: [MODULES[module]()] }).compile()).rejects.toThrow();
  expect(logged).toEqual([expect.stringContaining(`Two copies of ${peer}`)]);
});
