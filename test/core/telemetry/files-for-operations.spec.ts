import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus';
import { MeterProvider, type MeterProviderOptions } from '@opentelemetry/sdk-metrics';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadExample } from '../../docs/load-example.js';
import { ROOT } from '../../docs/pages.js';
import { startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { expectResults, mayLackPromtool, type Query } from '../../support/promtool.js';
import { seriesOf, withValue } from '../../support/scrape.js';
import { firstCommandOf, RULES } from './alert-rules.js';

const read = (file: string): string => readFileSync(join(ROOT, 'docs/operations', file), 'utf8');
const program = (app: string): URL => new URL(`../../../apps/${app}/dist/main.js`, import.meta.url);

interface Panel {
  readonly title: string;
  readonly type: string;
  readonly fieldConfig?: { readonly defaults: { readonly thresholds?: object } };
  readonly options?: { readonly colorMode?: string };
  readonly targets?: readonly { readonly expr: string; readonly legendFormat: string; readonly instant?: boolean }[];
}

const dashboard = JSON.parse(read('grafana-dashboard.json')) as {
  panels: Panel[];
  templating: { list: { name: string; type: string; query: string }[] };
};

describe('the alert rules, dashboard and metrics page, checked against the running sample applications', () => {
  let texts: string;
  const databases: TestDatabase[] = [];
  const end: (() => Promise<void>)[] = [];

  /** One destination takes its events, the other one cannot be reached. */
  beforeAll(async () => {
    databases.push(await createTestDatabase(), await createTestDatabase());
    const [orders, shipping] = databases as [TestDatabase, TestDatabase]; // both just made
    const start = async (app: string, env: Record<string, string>): Promise<string> => {
      const child = startChild(program(app), { env: { MIGRATIONS: 'run', PORT: '0', ROLE: '', ...env } });
      end.push(() => child.kill('SIGTERM'));
      return (await child.waitForLine(/ listens on /, 30_000)).split(' ').at(-1) ?? '';
    };
    const shippingUrl = await start('shipping', { DATABASE_URL: shipping.url });
    const ordersUrl = await start('orders-extended', {
      DATABASE_URL: orders.url,
      SHIPPING_URL: `${shippingUrl}/events/shipping`,
      INVENTORY_URL: 'http://127.0.0.1:1/events/inventory',
    });
    const placed = await fetch(`${ordersUrl}/orders`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ sku: 'TEA-1', quantity: 2, amountCents: 900 }),
    });
    expect(placed.status).toBe(201);
    await eventually(async () => {
      const scraped = await Promise.all([ordersUrl, shippingUrl].map((url) => fetch(`${url}/metrics`)));
      texts = (await Promise.all(scraped.map((response) => response.text()))).join('\n');
      expect(texts).toMatch(/^outbox_emitted_events_total\{.*\} 1$/m);
      expect(texts).toMatch(/^outbox_delivery_attempts_total\{.*"shipping".*"delivered".*\} 1$/m);
      expect(texts).toMatch(/^messaging_client_sent_messages_total\{.*"inventory".*error_type="unreachable".*\} \d+$/m);
      expect(texts).toMatch(/^inbox_messages_total\{.*"shipping".*"processed".*\} 1$/m);
    });
  }, 90_000);
  afterAll(async () => {
    await Promise.all(end.map((stop) => stop()));
    await Promise.all(databases.map((database) => database.drop()));
  });

  it('the manual names every alert once, with its severity and its first command', () => {
    const rows = [
      ...read('monitoring.md').matchAll(/^\| `((?:Out|In)box\w+)` +\| (page|ticket) +\|.*?\| `(outbox .+?)` +\|/gm),
    ];
    expect(rows.map((row) => row.slice(1))).toEqual(
      RULES.map(({ alert, labels }) => [alert, labels.severity, firstCommandOf(alert)]),
    );
  });

  it('every alert is grouped by job and outbox, and its summary uses only the labels of its group', () => {
    for (const { alert, expr, annotations } of RULES) {
      const used = annotations.summary.match(/(?<=\$labels\.)\w+/g) ?? [];
      const needed = ['job', ...(alert.startsWith('Outbox') ? ['outbox_name'] : []), ...used];
      expect(/ by \((.+?)\)/.exec(expr)?.[1]?.split(', '), alert).toEqual(expect.arrayContaining(needed));
    }
  });

  it.skipIf(mayLackPromtool)(
    'every dashboard panel shows only the selected job, with the labels of its legend',
    async () => {
      const named = texts.replace(/^(\w+\{)/gm, '$1outbox_name="billing",');
      const scrapes = { shop: named, staging: named };
      const queries = dashboard.panels
        .flatMap(({ targets = [] }) => targets)
        .flatMap(({ expr, legendFormat }) =>
          (legendFormat.match(/(?<=\{\{)\w+/g) ?? []).map(
            (label): Query => ({
              // `vector(1)` matches the results that lack the label.
              expression: `group by (job) ((${interpolate(expr)}) unless on (${label}) vector(1))`,
              minute: 1,
              results: ['{job="shop"}'],
            }),
          ),
        );
      expect(queries.length).toBeGreaterThan(30);
      await expectResults([scrapes, scrapes], queries);
    },
  );

  it.skipIf(mayLackPromtool)(
    "the stat panels ignore a customer's broken endpoint, and are empty once the application has stopped",
    async () => {
      const targets = dashboard.panels.flatMap(({ type, targets = [] }) => (type === 'stat' ? targets : []));
      expect(targets.map(({ instant }) => instant)).toEqual([true, true, true, true]);
      const shop = withValue(
        texts.replaceAll('"inventory"', '"customer-webhooks"'),
        /outbox_backlog.*"customer-webhooks"/,
        9000,
      );
      await expectResults(
        [{ shop }, { shop }, {}],
        targets.flatMap(({ expr }) => [
          { expression: `max(${interpolate(expr)}) < bool 9000`, minute: 1, results: ['{}'] },
          { expression: interpolate(expr), minute: 5, results: [] },
        ]),
      );
    },
  );

  it('every query of a messaging_* metric filters on messaging_system="outbox"', () => {
    const ofPanels = dashboard.panels.flatMap(({ targets = [] }) => targets);
    const selectors = [...RULES, ...ofPanels].flatMap(
      ({ expr = '' }) => expr.match(/\bmessaging_\w+(\{[^}]*\})?(?=\[)/g) ?? [],
    );
    const series = texts.match(/^messaging_.*/gm) ?? [];
    expect(selectors.length).toBeGreaterThan(5);
    expect(series).not.toEqual([]);
    for (const text of [...selectors, ...series]) expect(text).toContain('messaging_system="outbox"');
  });

  it.skipIf(mayLackPromtool)(
    'the dashboard offers every job, also one with only an inbox, and the destinations of the selected job',
    async () => {
      const offers = (variable: string, ...values: string[]): Query => {
        const { query = '' } = dashboard.templating.list.find(({ name }) => name === variable) ?? {};
        const [, selector, label] = /^label_values\((.+), (\w+)\)$/.exec(interpolate(query)) ?? [];
        return {
          expression: `group by (${label}) (${selector})`,
          minute: 0,
          results: values.map((value) => `{${label}="${value}"}`),
        };
      };
      const shop = texts.match(/^outbox_.*"shipping".*/gm)?.join('\n') ?? '';
      await expectResults(
        [{ shop, staging: texts, receiver: texts.replace(/^outbox_.*/gm, '') }],
        [offers('job', 'shop', 'staging', 'receiver'), offers('destination', 'shipping')],
      );
    },
  );

  it('the documentation lists exactly the exported metrics, with kind, unit and attributes', () => {
    const documented = [
      ...read('monitoring.md').matchAll(/^\| `([\w.]+)` +\| (\w+) +\| `([^`]+)` +\| (.*?) +\|/gm),
    ].map(([, name = '', kind, unit, attributes = '']) => ({
      ...{ name: prometheusName(name, kind), kind, unit },
      labels: [...attributes.matchAll(/`([\w.]+)`/g)].map(([, label = '']) => label.replaceAll('.', '_')).sort(),
    }));
    const ignored = new Set(['le', 'otel_scope_name', 'messaging_system', ...OPERATION]);
    const found = [...texts.matchAll(/^# UNIT (\w+) (\S+)\n# TYPE \w+ (\w+)$/gm)].map(([, name = '', unit, kind]) => ({
      ...{ name, kind, unit },
      labels: labelNamesOf(texts, kind === 'histogram' ? `${name}_count` : name).filter((label) => !ignored.has(label)),
    }));
    const names = (metrics: readonly { name: string }[]): string[] =>
      [...new Set(metrics.map(({ name }) => name))].sort();
    expect(names(documented)).toEqual(names(found));
    for (const { labels, ...metric } of found) {
      const row = documented.find(({ name }) => name === metric.name);
      expect(row).toMatchObject(metric);
      // An error's type is there only where something failed.
      expect(row?.labels.filter((label) => labels.includes(label) || label !== 'error_type')).toEqual(
        labels.toSorted(),
      );
    }
  });
});

it('a tile without thresholds has no color, because Grafana would turn it red at 80', () => {
  const tiles = dashboard.panels.filter(
    ({ type, fieldConfig }) => type === 'stat' && !fieldConfig?.defaults.thresholds,
  );
  expect(tiles.map(({ title, options }) => [title, options?.colorMode])).toEqual([['Delivered per second', 'none']]);
});

it('with the steps for a Collector, replicas export the same service name and different instance ids', async () => {
  const exportedByReplica = async () => {
    const options = await loadExample<MeterProviderOptions>(
      'operations/monitoring.md',
      'With an OpenTelemetry Collector',
    );
    const reader = new PrometheusExporter({ preventServerStart: true });
    const provider = new MeterProvider({ ...options, readers: [reader] });
    const { resourceMetrics } = await reader.collect().finally(() => provider.shutdown());
    return resourceMetrics.resource.attributes;
  };
  const replicas = [await exportedByReplica(), await exportedByReplica()];
  expect(replicas.map((one) => one['service.name'])).toEqual(['shop', 'shop']);
  expect(new Set(replicas.map((one) => one['service.instance.id'])).size).toBe(2);
});

function labelNamesOf(text: string, name: string): string[] {
  const series = seriesOf(text).filter(({ metric }) => metric === name);
  return [...new Set(series.flatMap(({ labels }) => labels.match(/\w+(?==")/g) ?? []))];
}

/** Replaces the variables as Grafana does when the job `shop` and all destinations are selected. */
function interpolate(expression: string): string {
  return expression.replaceAll('$job', 'shop').replaceAll('$destination', '.*').replaceAll('$__rate_interval', '4m');
}

const OPERATION = ['messaging_operation_name', 'messaging_operation_type'];

function prometheusName(name: string, kind: string | undefined): string {
  return `${name.replaceAll('.', '_')}${kind === 'counter' ? '_total' : ''}`;
}
