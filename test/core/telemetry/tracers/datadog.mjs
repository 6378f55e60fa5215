// Prints the trace ids that dd-trace gives to requests and listeners, and the prepared statements.
import tracer from 'dd-trace';

tracer.init();
new tracer.TracerProvider().register();

const requests = {};
const calls = [];
const traceId = () => tracer.scope().active()?.context().toTraceId(true);
const { runApplication } = await import('./application.mjs');
const prepared = await runApplication({
  names: ['ann', 'bob'],
  inRequest: (name, emit) =>
    tracer.trace('request', () => {
      requests[name] = traceId();
      return emit();
    }),
  listener: (name) => calls.push({ name, traceId: traceId() }),
});
process.stdout.write(JSON.stringify({ requests, calls, prepared }));
