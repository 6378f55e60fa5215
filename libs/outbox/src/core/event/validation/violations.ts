import { types } from 'node:util';
import type { ValidationError, ValidatorOptions } from 'class-validator';
// @ts-expect-error The package has no declaration at this path.
import { ValidationExecutor } from 'class-validator/cjs/validation/ValidationExecutor.js';
import { isPlainObject } from '../json.js';
import { maskText, sensitivePaths, sensitiveValues } from '../sensitive.js';
import { hasRules } from './instantiate.js';

export interface Violation {
  /** Every segment ends with a dot: `lines.0.count.`. */
  readonly path: string;
  readonly message: string;
}

/** The members of class-validator 0.14 and 0.15 that are used. */
interface Executor {
  readonly awaitingPromises: readonly Promise<unknown>[];
  execute(instance: object, schema: undefined, errors: ValidationError[]): void;
  performValidations(
    list: object,
    item: unknown,
    key: string,
    defined: [],
    rules: unknown[],
    errors: ValidationError[],
  ): void;
  nestedValidations(value: unknown, rules: unknown[], error: ValidationError): void;
}

type Finding = readonly [error: ValidationError, parent: string];

const Executor: new (validator: undefined, options: ValidatorOptions) => Executor = ValidationExecutor;
const MOST_VIOLATIONS = 100;
const ITEMS_PER_RUN = 500;

/** Postpones long lists, because class-validator keeps an object for each property of each item, valid or not. */
class SlicingExecutor extends Executor {
  readonly errors: ValidationError[] = [];
  readonly postponed = new Map<ValidationError, { items: [unknown, unknown][]; rules: unknown[]; list: object }>();
  private itemCount = 0;

  constructor() {
    super(undefined, { forbidUnknownValues: false, validationError: { target: false, value: false } });
  }

  override nestedValidations(value: unknown, rules: unknown[], error: ValidationError): void {
    if (rules.length > 0 && (Array.isArray(value) || value instanceof Set || value instanceof Map)) {
      this.itemCount += Array.isArray(value) ? value.length : value.size;
      if (this.itemCount > ITEMS_PER_RUN) {
        this.postponed.set(error, {
          items: [...(value instanceof Set ? [...value] : value).entries()],
          rules,
          list: value,
        });
        return;
      }
    }
    // class-validator tests `instanceof Object`, which fails for an object of another realm, as from `fetch()` under Jest.
    super.nestedValidations(
      isPlainObject(value) && !(value instanceof Object) ? { ...Object(value) } : value,
      rules,
      error,
    );
  }

  /** The errors that have a message or a postponed list, each with the path of its parent. All others are placeholders. */
  findings(errors: readonly ValidationError[], parent: string, found: Finding[] = []): Finding[] {
    for (const error of errors) {
      const { property, constraints = {}, children = [] } = error;
      if (Object.keys(constraints).length > 0 || this.postponed.has(error)) found.push([error, parent]);
      if (children.length > 0) this.findings(children, `${parent}${property}.`, found);
    }
    return found;
  }
}

/** Returns the first 100 violations of the class-validator rules of the instance's class. */
export async function findViolations(instance: object): Promise<Violation[]> {
  if (!hasRules(Object.getPrototypeOf(instance))) return [];
  const executor = new SlicingExecutor();
  const found: Violation[] = [];
  executor.execute(withLocalDates(instance), undefined, executor.errors);
  await collect(executor, '', found);
  if (found.length === 0) return [];
  // A custom message can quote the value, and the path has the keys of a Map.
  const values = sensitiveValues(instance, sensitivePaths(instance));
  return found.slice(0, MOST_VIOLATIONS).map(({ path, message }) => ({ path, message: maskText(message, values) }));
}

async function collect(executor: SlicingExecutor, root: string, found: Violation[]): Promise<void> {
  await Promise.all(executor.awaitingPromises);
  for (const [error, parent] of executor.findings(executor.errors, root)) {
    const path = `${parent}${error.property}.`;
    for (const message of Object.values(error.constraints ?? {})) found.push({ path, message: `${parent}${message}` });
    const { list = [], items = [], rules = [] } = executor.postponed.get(error) ?? {};
    for (let start = 0; start < items.length && found.length < MOST_VIOLATIONS; start += ITEMS_PER_RUN) {
      const next = new SlicingExecutor();
      for (const [key, item] of items.slice(start, start + ITEMS_PER_RUN)) {
        next.performValidations(list, item, String(key), [], rules, next.errors);
      }
      await collect(next, path, found);
    }
  }
}

/** `@IsDate()` tests `instanceof Date`, which fails for a date of another realm too. */
function withLocalDates(instance: object): object {
  const foreign = Object.entries(instance).filter(([, value]) => types.isDate(value) && !(value instanceof Date));
  if (foreign.length === 0) return instance;
  const local = Object.fromEntries(foreign.map(([key, value]) => [key, new Date(value)]));
  return Object.setPrototypeOf({ ...instance, ...local }, Object.getPrototypeOf(instance));
}
