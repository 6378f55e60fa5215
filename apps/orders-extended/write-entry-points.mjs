// The commands of this application name files in apps/orders/dist, such as `node apps/orders/dist/main.js`. Writes those
// files, which forward to this application's build. The plain sample is compiled into apps/orders/build.
import { mkdirSync, writeFileSync } from 'node:fs';

const ENTRY_POINTS = {
  'main.js': "import '../../orders-extended/dist/main.js';",
  'outbox.config.js': "export { default } from '../../orders-extended/dist/outbox.config.js';",
  'database/data-source.js': "export { default } from '../../../orders-extended/dist/database/data-source.js';",
};

const folder = new URL('../orders/dist/', import.meta.url);
mkdirSync(new URL('database/', folder), { recursive: true });
for (const [name, code] of Object.entries(ENTRY_POINTS)) writeFileSync(new URL(name, folder), `${code}\n`);
