import { GreetingSent } from './outbox-example/greeting-sent.event';

it('a unit test can import a file that uses the library', () => {
  expect(new GreetingSent()).toBeDefined();
});
