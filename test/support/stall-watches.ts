// Some tests leave a listener hanging for good. Five minutes later, it would log "handler stalled" into a test of
// another file in the same process. This setup file ends those watches together with the file that started them.
import { beforeAll } from 'vitest';
import { ConsumerHealth } from '../../libs/outbox/src/core/inbox/consumer-health.js';

beforeAll(() => {
  const { watchForStall } = ConsumerHealth.prototype;
  const running = new Set<() => void>();
  ConsumerHealth.prototype.watchForStall = function (handler) {
    const end = watchForStall.call(this, handler);
    running.add(end);
    return () => {
      running.delete(end);
      end();
    };
  };
  return () => {
    ConsumerHealth.prototype.watchForStall = watchForStall;
    for (const end of running) end();
  };
});
