import { rabbitmq } from '../../support/brokers.js';
import { httpReceiver, rabbitmqQueue } from './memory-receivers.js';
import { describeMemory } from './memory-rounds.js';

// A sender, a broker's consumer and a listener. further-memory.spec.ts has the other paths.
describeMemory([
  { title: 'HttpTransport', path: 'http', receiver: httpReceiver },
  { title: "RabbitMQ and Nest's server", path: 'rabbitmq', receiver: rabbitmqQueue, mayLack: rabbitmq.mayLack },
  { title: 'a default listener, and a transport that cannot connect', path: 'listener' },
]);
