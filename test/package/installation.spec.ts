import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { QUIET, run, Workshop } from './compat/workshop.mjs';

const NEST = { '@nestjs/common': '11.2.14', '@nestjs/core': '11.2.14', typeorm: '0.3.31' };
const PEERS = {
  'class-transformer': '0.5.1',
  'class-validator': '0.15.1',
  pg: '8.16.3',
  'reflect-metadata': '0.2.2',
  rxjs: '7.8.2',
};
const USE_KAFKA = `import { KafkaTransport } from '${library.name}/kafka';
const transport = new KafkaTransport({ kafka: { brokers: () => { console.log('kafkajs is running'); process.exit(); } } });
await transport.connect();`;

describe('installing the library', { timeout: 600_000 }, () => {
  let workshop: Workshop;
  let tarball: string;

  beforeAll(async () => {
    workshop = await Workshop.open();
    ({ tarball } = await workshop.pack({ isBuilt: true }));
  });
  afterAll(() => workshop.close());

  async function project(name: string, dependencies: object): Promise<{ cwd: string }> {
    const cwd = join(workshop.folder, name);
    await mkdir(cwd);
    await writeFile(join(cwd, 'package.json'), JSON.stringify({ name, version: '1.0.0', dependencies }));
    return { cwd };
  }

  it('succeeds with npm beside a framework that brings Nest and GraphQL, old optional packages and a beta', async () => {
    const framework = await project('framework', { ...NEST, '@nestjs/graphql': '13.4.4', graphql: '16' });
    const terminus = await project('terminus', {});
    await run('npm', ['pkg', 'set', 'name=@nestjs/terminus', 'version=11.1.0-beta.1'], terminus);
    for (const folder of [framework, terminus]) await run('npm', ['pack', ...QUIET], folder);
    const application = await project('application', {
      framework: 'file:../framework/framework-1.0.0.tgz',
      '@nestjs/terminus': 'file:../terminus/nestjs-terminus-11.1.0-beta.1.tgz',
      typescript: '4.9.5',
      kafkajs: '1.16.0',
    });
    const options = ['--package-lock-only', '--prefer-offline', ...QUIET];
    await run('npm', ['install', ...options], application);
    await run('npm', ['install', tarball, ...options], application);
    const { packages } = JSON.parse(await readFile(join(application.cwd, 'package-lock.json'), 'utf8'));
    expect(Object.keys(packages).filter((path) => /\/(@nestjs\/core|typeorm)$/.test(path))).toHaveLength(2);
    expect(packages[`node_modules/${library.name}`].version).toBe(library.version);
  });

  it.each([
    ['npm', ['npm', 'install', '--prefer-offline', ...QUIET], ['node']],
    ['pnpm', ['npx', '--yes', 'pnpm@10.34.10', 'install', '--config.hoist=false', '--prefer-offline'], ['node']],
    [
      'yarn',
      ['npx', '--yes', '--package=@yarnpkg/cli-dist@4.19.0', 'yarn', 'install'],
      ['npx', '--yes', '--package=@yarnpkg/cli-dist@4.19.0', 'yarn', 'node'],
    ],
  ])('with %s lets it load an optional package, and warn about an unsupported version', async (name, install, node) => {
    const { cwd } = await project(name, { ...NEST, ...PEERS, kafkajs: '1.16.0', [library.name]: `file:${tarball}` });
    const registry = new URL((await run('npm', ['config', 'get', 'registry'], { cwd })).trim());
    const env = {
      ...process.env,
      YARN_NPM_REGISTRY_SERVER: registry.href,
      YARN_UNSAFE_HTTP_WHITELIST: registry.hostname,
      YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
      YARN_ENABLE_TELEMETRY: 'false',
    };
    await writeFile(join(cwd, 'use.mjs'), USE_KAFKA);
    const execute = ([command = '', ...args]: string[]) => run(command, args, { cwd, env });
    await execute(install);
    const output = await execute([...node, 'use.mjs']);
    expect(output).toContain('kafkajs 1.16.0 is not supported');
    expect(output).toContain('kafkajs is running');
  });
});
