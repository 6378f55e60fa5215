import { type ValidationError, validate } from 'class-validator';
import { maskText, sensitivePaths, sensitiveValues } from '../sensitive.js';
import { validationRulesOf } from '../validation-rules.js';

export interface Violation {
  /** Every segment ends with a dot: `lines.0.count.`. */
  readonly path: string;
  readonly message: string;
}

/** Runs the class-validator rules of the instance's class. A class without rules has no violations. */
export async function findViolations(instance: object): Promise<Violation[]> {
  // The build defers loading class-validator until `validate` is called.
  if (validationRulesOf(instance.constructor).length === 0) return [];
  const errors = await validate(instance, {
    forbidUnknownValues: false,
    validationError: { target: false, value: false },
  });
  if (errors.length === 0) return [];
  // A custom message can quote the value.
  const values = sensitiveValues(instance, sensitivePaths(instance));
  return errors
    .flatMap((error) => violationsOf(error, ''))
    .map(({ path, message }) => ({ path, message: maskText(message, values) }));
}

function violationsOf({ property, constraints = {}, children = [] }: ValidationError, parent: string): Violation[] {
  const path = `${parent}${property}.`;
  const own = Object.values(constraints).map((message) => ({ path, message: `${parent}${message}` }));
  return [...own, ...children.flatMap((child) => violationsOf(child, path))];
}
