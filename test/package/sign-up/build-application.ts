import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type CodeBlock, codeBlocks } from '../../docs/pages.js';
import type { Application } from '../compat/application.mjs';
import { installLocked } from '../compat/locks.mjs';
import type { Workshop } from '../compat/workshop.mjs';

/** The guide's application in a service that already has a Terminus check. */
const WITH_TERMINUS = `import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { AppModule } from './app.module';
import { HealthModule } from './health';

@Module({ imports: [AppModule, HealthModule] })
class Root {}

void NestFactory.create(Root).then((app) => app.enableShutdownHooks().listen(process.env.PORT ?? 0, '127.0.0.1'));
`;

export function guideBlocks(language: string): CodeBlock[] {
  return codeBlocks(language).filter(({ place }) => place.startsWith('docs/guides/sign-up.md'));
}

/** Follows the guide in a newly generated application. */
export async function buildApplication(workshop: Workshop, versions: 'newest' | 'previous'): Promise<Application> {
  const { tarball } = await workshop.pack({ isBuilt: true });
  const application = await installLocked(workshop, `sign-up-${versions}`, tarball);

  // The production guide continues the application.
  const blocks = [...codeBlocks('ts'), ...codeBlocks('js')];
  for (const { note, text } of blocks.filter((block) => block.note.startsWith('tutorial=accounts/'))) {
    // The one change that the guide asks for in a CommonJS application.
    const source = versions === 'previous' ? text.replace(/(from '\.[^']+)\.js'/g, "$1'") : text;
    await writeFile(join(application.folder, note.replace('tutorial=accounts/', '')), source);
  }
  const health = codeBlocks('ts').find(({ text }) => text.includes('providers: [OutboxHealthIndicator]'));
  await application.writeSource('health.ts', health?.text ?? '');
  await application.writeSource('with-terminus.ts', WITH_TERMINUS);
  await application.run('npm', ['run', 'build']);
  return application;
}
