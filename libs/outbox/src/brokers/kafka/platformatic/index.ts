export { type PlatformaticProducerOptions, platformaticProducer } from './platformatic-producer.js';
