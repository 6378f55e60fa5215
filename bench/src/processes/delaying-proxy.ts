import { type AddressInfo, connect, createServer } from 'node:net';

// Delays each request of a single client by 1 ms. It blocks instead of using a timer, which is too coarse.
const target = new URL(process.argv[2] ?? '');
const never = new Int32Array(new SharedArrayBuffer(4));

const server = createServer({ noDelay: true }, (client) => {
  const upstream = connect({ host: target.hostname, port: Number(target.port || 5432), noDelay: true });
  const close = (): void => {
    client.destroy();
    upstream.destroy();
  };
  for (const socket of [client, upstream]) socket.on('error', close).on('close', close);
  client.on('data', (packet) => {
    Atomics.wait(never, 0, 0, 1);
    upstream.write(packet);
  });
  upstream.pipe(client);
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.on('disconnect', () => process.exit());
