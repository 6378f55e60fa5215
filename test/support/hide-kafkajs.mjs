import { registerHooks } from 'node:module';

// For `node --import`, Node 22 or later: the program runs as if kafkajs were not installed.
registerHooks({
  resolve: (specifier, context, next) => next(specifier === 'kafkajs' ? 'kafkajs-is-hidden' : specifier, context),
});
