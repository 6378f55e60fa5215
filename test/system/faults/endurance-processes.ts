import { randomBytes } from 'node:crypto';
import { findFreePort } from 'embedded-postgres-server';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { type Databases, PATIENT } from './endurance-paths.js';

type Role = 'dispatcher' | 'consumer' | 'listeners' | 'route';

/** Two child processes for each role. Each `listeners` process also sends to one of the `route` processes. */
export async function startProcesses({ orders, billing, shipping }: Databases, redisUrl: string, customerUrl: string) {
  const ports = [await findFreePort(), await findFreePort()];
  const redis = { PAGE: 'redis-ordered', REDIS_URL: redisUrl, RELAY: 'poll' };
  const SECRET = randomBytes(32).toString('base64');
  const roles = {
    dispatcher: { program: 'broker-dispatcher', env: { DATABASE: orders.url, ...redis } },
    consumer: { program: 'broker-consumer', env: { DATABASE: shipping.url, ...redis } },
    listeners: {
      program: 'crash-endurance-listeners',
      env: { DATABASE: orders.url, SERVICE_DATABASE: shipping.url, SECRET, CUSTOMER_URL: customerUrl },
    },
    route: { program: 'crash-endurance-route', env: { DATABASE: billing.url, SECRET } },
  };
  const pairs = new Map<Role, ChildProgram[]>();
  const pairOf = (role: Role) => pairs.get(role) ?? [];

  const launch = (role: Role, more: Record<string, string>) =>
    startChild(new URL(`../../processes/bundled/${roles[role].program}.js`, import.meta.url), {
      env: { ...roles[role].env, NO_COLOR: '1', ...more },
    });
  const start = async (role: Role) => {
    const pair = ports.map((port) => launch(role, { PORT: String(port) }));
    pairs.set(role, pair);
    await Promise.all(pair.map((child) => child.waitForLine(/^ready$/, PATIENT.timeout)));
  };
  const kill = (role: Role) => Promise.all(pairOf(role).map((child) => child.kill('SIGKILL')));
  await Promise.all([start('dispatcher'), start('consumer'), start('route').then(() => start('listeners'))]);

  return {
    launch,
    start,
    kill,
    loggedLines: (role: Role) => pairOf(role).reduce((sum, { lines }) => sum + lines.length, 0),
    /** The roles of which a process has ended by itself. Its partner would otherwise hide that. */
    exited: () => [...pairs.keys()].filter((role) => pairOf(role).some(({ exitCode }) => exitCode !== undefined)),
    printLogs() {
      for (const [role, pair] of pairs) {
        for (const { lines } of pair) process.stderr.write([`${role}:`, ...lines.slice(-25), ''].join('\n'));
      }
    },
    close: () => Promise.all([...pairs.keys()].map(kill)),
  };
}
