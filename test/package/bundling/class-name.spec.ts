import { expect, it } from 'vitest';
import { isClassNamed } from '../../../libs/outbox/src/core/support/class-name.js';

function classNamed(name: string, base: new () => object = Object): new () => object {
  return Object.defineProperty(class extends base {}, 'name', { value: name });
}

it.each(['Nack', '_Nack', 'Nack2', '_Nack2', 'Nack$1'])('a class that a bundler calls %s is recognized', (name) => {
  expect(isClassNamed(classNamed(name), 'Nack')).toBe(true);
});

it.each(['MyNack', 'Nacks', 'N', ''])('a class with the name "%s" is another class', (name) => {
  expect(isClassNamed(classNamed(name), 'Nack')).toBe(false);
});

it.each(['Retry', 'Nack2', '_Nack'])('the subclass %s is not mistaken for its base class', (name) => {
  const subclass = classNamed(name, classNamed('Between', classNamed('Nack')));
  expect(isClassNamed(subclass, 'Nack')).toBe(false);
});

it('an object without a class has no name', () => {
  expect(isClassNamed(Object.create(null).constructor, 'Nack')).toBe(false);
});
