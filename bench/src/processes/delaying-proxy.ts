import { type AddressInfo, connect, createServer } from 'node:net';

// Adds time to each round trip. The second argument is how many milliseconds a timer holds each response, which suits
// concurrent clients. Without it, each request blocks the process for 1 ms, which is more exact for a single client.
const target = new URL(process.argv[2] ?? '');
const responseDelayMs = Number(process.argv[3] ?? 0);
const never = new Int32Array(new SharedArrayBuffer(4));

const server = createServer({ noDelay: true }, (client) => {
  const upstream = connect({ host: target.hostname, port: Number(target.port || 5432), noDelay: true });
  const close = (): void => {
    client.destroy();
    upstream.destroy();
  };
  for (const socket of [client, upstream]) socket.on('error', close).on('close', close);
  if (responseDelayMs > 0) {
    client.pipe(upstream);
    upstream.on('data', (packet) => setTimeout(() => client.write(packet), responseDelayMs));
    return;
  }
  client.on('data', (packet) => {
    Atomics.wait(never, 0, 0, 1);
    upstream.write(packet);
  });
  upstream.pipe(client);
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.on('disconnect', () => process.exit());
