import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { promisify } from 'node:util';
import { afterEach, describe, expect, inject, it, vi } from 'vitest';
import { readArguments } from '../../../apps/demo/src/arguments.js';
import { openCarrier } from '../../../apps/demo/src/brokers/open-carrier.js';
import { Cleanup } from '../../../apps/demo/src/cleanup.js';
import { startChild } from '../../support/child-process.js';
import { leftBehind, start } from './demo-command.js';

const demo = new URL('../../../apps/demo/dist/main.js', import.meta.url);

const PASSWORDS = 'me:hush@';

describe('the demo', () => {
  afterEach(() => void vi.unstubAllEnvs());

  it('ships 5 orders once each after a crash, compares a dual write with the outbox, and runs until it is stopped', async () => {
    const child = start(demo, ['--json']);
    const figures = await child.waitForLine(/^\{"transport":/, 400_000);
    expect(child.lines.join('\n')).toMatch(
      /process \d+ ended by SIGKILL\n.*received by shipping: 3; marked as delivered: 0;/,
    );
    expect(JSON.parse(figures)).toEqual({
      transport: 'http',
      orders: 5,
      received: 8,
      distinct: 5,
      shipments: 5,
      doubleShipments: 0,
      lost: 0,
      outOfOrder: 0,
      inventory: { received: 5, distinct: 5, reservations: 5 },
      confirmations: 5,
      dualWrite: { naive: { ghosts: 2, missing: 2 }, outbox: { ghosts: 0, missing: 0 } },
    });
    expect(child.lines.join('\n')).toMatch(/received: \{"type":"order.placed".*\n.*verified with .*: v1,/);
    const addressIn = (line: string): string => /http:\S+/.exec(line)?.[0] ?? '';
    const shipments = addressIn(await child.waitForLine(/^ {3}curl http:\S+\/shipments$/, 1000));
    // Three of the five paths of the dual write ship with the outbox, beside the five of before.
    expect(await (await fetch(shipments)).json()).toHaveLength(8);
    const invitation = await child.waitForLine(/^ {3}http:\S+\/outbox /, 1000);
    const overview = `${addressIn(invitation)}/api/overview`;
    const headers = { authorization: `Basic ${btoa(`anna:${invitation.split(' ').at(-1)}`)}` };
    expect((await fetch(overview)).status).toBe(401);
    expect(await (await fetch(overview, { headers })).json()).toMatchObject({
      destinations: [
        { name: 'confirmation', status: 'healthy' },
        { name: 'expiry', status: 'healthy' },
        { name: 'inventory', status: 'healthy' },
        { name: 'shipping', status: 'healthy' },
      ],
    });
    await child.kill('SIGTERM');
    expect(child.exitCode).toBe(0);
    await expect(fetch(shipments)).rejects.toThrow();
    expect(await leftBehind()).toEqual([]);
  }, 450_000);

  // A bundler accepts imports that Node rejects, such as some named imports from CommonJS packages.
  it('loads the modules of every transport without a bundler', async () => {
    const folders = ['demo/dist/brokers', 'orders-extended/dist/transports', 'shipping/dist/servers'];
    const modules = folders
      .flatMap((path) => {
        const folder = new URL(`../../../apps/${path}/`, import.meta.url);
        return readdirSync(folder).map((name) => new URL(name, folder).href);
      })
      .filter((url) => url.endsWith('.js'));
    const script = `for (const url of ${JSON.stringify(modules)}) await import(url); process.stdout.write('loaded');`;
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script]);
    expect(stdout).toBe('loaded');
  }, 120_000);

  it.each([
    [['--order', '5'], "Unknown option '--order'"],
    [['--orders', '0'], '--orders is "0"; it must be a whole number from 1 to 1000.'],
    [['--orders', 'many'], '--orders is "many"'],
    [['--relay', 'race'], '--relay is "race"; it must be one of poll, wal.'],
    [['--transport', 'pigeon'], '--transport is "pigeon"; it must be one of http, redis, rabbitmq, kafka,'],
  ])('rejects unknown or invalid arguments: %o', (args, complaint) => {
    expect(() => readArguments(args)).toThrow(complaint);
  });

  it('prints the problem with its arguments, and exits with code 2', async () => {
    const child = start(demo, ['now']);
    expect(await child.exited).toBe(2);
    expect(child.lines[0]).toContain("demo: Unexpected argument 'now'");
  });

  it.each([
    ['redis', { REDIS_URL: `redis://${PASSWORDS}127.0.0.1:1` }, 'docker compose up -d redis'],
    ['rabbitmq', { RABBITMQ_URL: `amqp://${PASSWORDS}127.0.0.1:1` }, 'docker compose up -d rabbitmq'],
    ['nats', { NATS_URL: `nats://${PASSWORDS}127.0.0.1:1` }, 'docker compose up -d nats'],
    ['kafka', { KAFKA_BROKERS: '127.0.0.1:1' }, 'docker compose up -d kafka, then KAFKA_BROKERS=127.0.0.1:9092'],
    ['kafka', { KAFKA_BROKERS: '', PATH: '/nowhere' }, 'apt-get install kcat, and the demo starts a mock cluster'],
    ['sqs', { SQS_ENDPOINT: 'http://127.0.0.1:1' }, 'without SQS_ENDPOINT, the demo starts the fauxqs emulator'],
  ] as const)('prints how to start the %s server when it is unavailable (%o)', async (transport, env, howTo) => {
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    const said = await openCarrier(transport, new Cleanup()).then(
      () => 'nothing',
      (error) => String(error),
    );
    expect(said).toMatch(/^Error: \S.* cannot be used at .* \(.+\)\. Start it, or set its address:$/m);
    expect(said).toContain(`  ${howTo}`);
    expect(said).not.toContain('hush');
  });

  it('exits and cleans up when its broker is unavailable', async () => {
    const child = startChild(demo, {
      args: ['--once', '--transport', 'redis'],
      env: { DATABASE_URL: inject('adminDatabaseUrl'), REDIS_URL: 'redis://127.0.0.1:1' },
    });
    expect(await child.exited).toBe(1);
    expect(child.lines.join('\n')).toMatch(/^demo: Redis cannot be used at /m);
    expect(await leftBehind()).toEqual([]);
  });

  it('reports that it cannot use the server in DATABASE_URL', async () => {
    const child = startChild(demo, {
      args: ['--once'],
      env: { DATABASE_URL: 'postgres://me:hush@127.0.0.1:1/postgres' },
    });
    expect(await child.exited).toBe(1);
    expect(child.lines.at(-1)).toBe(
      'demo: the PostgreSQL server in DATABASE_URL, at 127.0.0.1:1, cannot be used (ECONNREFUSED).',
    );
  });
});
