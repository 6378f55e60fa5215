import { describe, expect, it } from 'vitest';
import sample from '../../../apps/orders/package.json' with { type: 'json' };
import root from '../../../package.json' with { type: 'json' };
import { isPeer, newestVersion } from './newest-version.js';

describe('updating a pinned version', () => {
  it.each([
    ['takes the next supported major version', 'ioredis', ['5.11.1', '6.2.0', '6.10.0', '7.0.0'], '6.10.0'],
    ['stays within a peer range', 'typeorm', ['1.1.1', '1.1.4', '2.0.0'], '1.1.4'],
    ["keeps Nest's packages together", '@nestjs/testing', ['12.1.1', '12.6.3', '13.0.0'], '12.6.3'],
    ['takes no prerelease', 'bullmq', ['6.9.0', '7.0.0', '8.0.0-beta.1'], '7.0.0'],
    ['keeps the oldest amqplib', 'amqplib-0.10', ['0.10.5', '0.10.9', '2.4.4'], '0.10.5'],
    ['keeps an ioredis 5', 'ioredis-5', ['5.11.1', '5.12.0', '6.2.0'], '5.12.0'],
  ])('%s', (_, name, versions, expected) => {
    const published = versions.map((version) => ({ version }));
    expect(newestVersion({ name, pinned: versions[0] ?? '', node: '20.19.0' }, published)).toBe(expected);
  });

  it.each([
    ['1.0.0', '20.19.0', '1.1.0'],
    ['1.0.0', '22.22.0', '2.1.0'],
    ['2.0.0', '20.19.0', '2.1.0'],
  ])('from %s on Node %s takes %s, if version 2 needs Node 22', (pinned, node, expected) => {
    const published = [
      ...['1.0.0', '1.1.0'].map((version) => ({ version, engines: { node: '>=20' } })),
      ...['2.0.0', '2.1.0'].map((version) => ({ version, engines: { node: '>=22' } })),
    ];
    expect(newestVersion({ name: '@platformatic/kafka', pinned, node }, published)).toBe(expected);
  });

  it.each([
    ['ioredis', ['6.2.0', '7.0.0', '8.0.0-beta.1'], '7.0.0'],
    ['@nestjs/core', ['12.9.0', '13.0.0'], '13.0.0'],
    ['typescript', ['6.0.3', '7.1.2'], '6.0.3'],
  ])('with --peers takes an unsupported %s, unless it is held back on purpose', (name, versions, expected) => {
    const published = versions.map((version) => ({ version }));
    const pin = { name, pinned: versions[0] ?? '', node: '24.0.0', allowsUnsupported: true };
    expect(newestVersion(pin, published)).toBe(expected);
  });

  it("with --peers includes Nest, the brokers' clients and the patched libraries, but no test tool", () => {
    const clients = ['amqp-connection-manager', 'bullmq', 'kafkajs', 'pg', '@golevelup/nestjs-rabbitmq'];
    const patched = ['nestjs-cls', '@nestjs-cls/transactional', 'typeorm-transactional'];
    const peers = ['@nestjs/microservices', '@nestjs/testing', ...clients, ...patched];
    expect([...peers, 'vitest', 'fauxqs'].filter(isPeer)).toEqual(peers);
  });
});

it('the orders sample pins the same versions as the root', () => {
  const { 'nestjs-transactional-outbox': _, ...pinned } = { ...sample.dependencies, ...sample.devDependencies };
  expect(root.devDependencies).toMatchObject(pinned);
});
