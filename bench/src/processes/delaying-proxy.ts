import { type AddressInfo, connect, createServer } from 'node:net';

// Adds time to each round trip. The second argument is how many milliseconds a timer holds each response.
const target = new URL(process.argv[2] ?? '');
const responseDelayMs = Number(process.argv[3]);

const server = createServer({ noDelay: true }, (client) => {
  const upstream = connect({ host: target.hostname, port: Number(target.port || 5432), noDelay: true });
  const close = (): void => {
    client.destroy();
    upstream.destroy();
  };
  for (const socket of [client, upstream]) socket.on('error', close).on('close', close);
  client.pipe(upstream);
  upstream.on('data', (packet) => setTimeout(() => client.write(packet), responseDelayMs));
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.on('disconnect', () => process.exit());
