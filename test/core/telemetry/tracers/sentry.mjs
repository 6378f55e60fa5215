// Prints what the Sentry package named in the argument records. Its transport keeps everything in memory.
const Sentry = await import(process.argv[2]);

const sent = [];
Sentry.init({
  dsn: 'http://key@127.0.0.1/1',
  tracesSampleRate: 1,
  enableOpenTelemetrySetup: true,
  transport: () => ({
    async send([, items]) {
      sent.push(...items);
      return {};
    },
    flush: async () => true,
  }),
});

const outboxOptions = {
  aroundHandler: (_event, next) =>
    Sentry.withIsolationScope(() =>
      next().catch((error) => {
        Sentry.captureException(error);
        throw error;
      }),
    ),
};

const requests = {};
const calls = [];
const traceId = () => Sentry.getActiveSpan()?.spanContext().traceId;
const { runApplication } = await import('./application.mjs');
await runApplication({
  names: ['ann', 'bob', 'job 1', 'job 2'],
  outboxOptions,
  inRequest(name, emit) {
    if (name.startsWith('job')) return emit();
    return Sentry.startNewTrace(() =>
      Sentry.startSpan({ name }, () => {
        requests[name] = traceId();
        return emit();
      }),
    );
  },
  listener(name) {
    calls.push({ name, traceId: traceId(), earlierUser: Sentry.getIsolationScope().getUser()?.id });
    Sentry.setUser({ id: name });
    if (calls.length === 2) throw new Error('no mailbox');
  },
});
await Sentry.close();

const errors = sent
  .filter(([{ type }]) => type === 'event')
  .map(([, { user, exception }]) => [user.id, exception.values[0].value]);
const hasListenerSpan = JSON.stringify(sent).includes('"process welcome"');
process.stdout.write(JSON.stringify({ requests, calls, errors, hasListenerSpan }));
