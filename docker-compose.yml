# Brokers for the demo and the tests, on loopback. PostgreSQL is embedded and needs none of this; neither does SQS (fauxqs).
services:
  redis:
    image: redis:7-alpine
    ports: ["127.0.0.1:6379:6379"]
  rabbitmq:
    image: rabbitmq:4-alpine
    ports: ["127.0.0.1:5672:5672"]
  # The demo and the tests bring a cluster of their own where Java is installed; this one is used with KAFKA_BROKERS=127.0.0.1:9092.
  kafka:
    image: apache/kafka:4.1.0
    ports: ["127.0.0.1:9092:9092"]
  nats:
    image: nats:2-alpine
    command: ["--jetstream"]
    ports: ["127.0.0.1:4222:4222"]
