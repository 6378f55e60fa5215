import { startEmbeddedPostgres } from 'embedded-postgres-server';

// Program: runs apps/orders on a temporary PostgreSQL server. The server ends, and its files are deleted, after this
// process has ended, so the application's shutdown hooks can still use it.

const { url } = await startEmbeddedPostgres();
process.stdout.write(`temporary database: ${url}\n`);

process.env.DATABASE_URL = url;
// apps/orders/README.md signs its webhook with this key.
process.env.PAYMENT_WEBHOOK_SECRET ||= Buffer.from('a-key-only-for-the-orders-sample').toString('base64');
await import('orders-app/main.js');
