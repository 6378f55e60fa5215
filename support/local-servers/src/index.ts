export { findServer, installServer, prerequisitesOf, type ServerName } from './installation.js';
export { type JavaProcess, runJava, startJava } from './java-process.js';
export type { KafkaCluster } from './kafka-cluster.js';
export { type KafkaOptions, startKafka } from './start-kafka.js';
