import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type CodeBlock, codeBlocks } from '../../docs/pages.js';
import { Application } from '../compat/application.mjs';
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

/** Follows the guide in a newly generated application. Terminus is the only package that the guide does not install. */
export async function buildApplication(workshop: Workshop): Promise<Application> {
  const setup = guideBlocks('bash')[0]?.text ?? '';
  const [, major = ''] = /@nestjs\/cli@(\d+) new/.exec(setup) ?? [];
  const packages = [...setup.matchAll(/^npm install (?:nestjs-transactional-outbox|--save-dev) (.+)$/gm)]
    .flatMap(([, list = '']) => list.split(' '))
    .map((specifier) => specifier.split(/(?!^)@/))
    .map(([name, version = '*']) => [name, version]);
  const [cli, { tarball }] = await Promise.all([workshop.installSchematics(major), workshop.pack({ isBuilt: true })]);
  const application = new Application(await workshop.generate(cli, 'accounts', {}), {
    dependencies: { ...Object.fromEntries(packages), '@nestjs/terminus': major },
  });
  await application.install(tarball);

  for (const { note, text } of [...guideBlocks('ts'), ...guideBlocks('js')]) {
    await writeFile(join(application.folder, note.replace('tutorial=accounts/', '')), text);
  }
  const health = codeBlocks('ts').find(({ text }) => text.includes('providers: [OutboxHealthIndicator]'));
  await application.writeSource('health.ts', health?.text ?? '');
  await application.writeSource('with-terminus.ts', WITH_TERMINUS);
  await application.run('npm', ['run', 'build']);
  return application;
}
