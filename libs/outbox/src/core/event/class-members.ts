import { isComposite } from './json.js';

/** The getters and methods of a class and its base classes, without those of `Object`. */
interface Members {
  readonly getters: readonly string[];
  readonly methods: ReadonlyMap<string | symbol, unknown>;
}

const MEMBERS = new WeakMap<object, Members>();

export function membersOf(prototype: object): Members {
  const known = MEMBERS.get(prototype);
  if (known !== undefined) return known;
  const all = [...new Map(prototypesFrom(prototype).flatMap(descriptorsOf))].filter(([key]) => key !== 'constructor');
  const members = {
    getters: all.flatMap(([key, { get }]) => (get !== undefined && typeof key === 'string' ? key : [])),
    methods: new Map(all.flatMap(([key, { value }]) => (typeof value === 'function' ? [[key, value]] : []))),
  };
  MEMBERS.set(prototype, members);
  return members;
}

/**
 * A member of the class whose loss no error would show: a getter that the substitute lacks, or a method in whose place another
 * would run, such as `toString()`. A method that is merely missing fails its caller.
 */
export function silentlyLostMember(prototype: object, substitute: object): string | undefined {
  const { getters, methods } = membersOf(prototype);
  const own = getters.find((key) => getterOf(prototype, key) !== getterOf(substitute, key));
  if (own !== undefined) return `the getter ${own}`;
  const [name] =
    [...methods].find(
      ([key, method]) => (key in substitute || key === Symbol.toPrimitive) && Reflect.get(substitute, key) !== method,
    ) ?? [];
  return name === undefined ? undefined : `${String(name)}()`;
}

/** Whether the value, or an object in it, has a getter that no class body declares, as TypeORM adds for a lazy relation. */
export function mayLoadLazily(root: object): boolean {
  const objects = new Set<object>([root]);
  for (const object of objects) {
    const isLazy = (holder: object): boolean =>
      descriptorsOf(holder).some(([, { get }]) => get !== undefined && !get.name.startsWith('get '));
    if (!Array.isArray(object) && [object, ...prototypesFrom(Object.getPrototypeOf(object))].some(isLazy)) return true;
    for (const member of Object.values(object))
      if (isComposite(member) && !ArrayBuffer.isView(member)) objects.add(member);
  }
  return false;
}

function getterOf(prototype: object, key: string): unknown {
  const owner = prototypesFrom(prototype).findLast((one) => Object.hasOwn(one, key));
  return owner && Object.getOwnPropertyDescriptor(owner, key)?.get;
}

/** The base class comes first. */
function prototypesFrom(prototype: object | null): object[] {
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return [];
  return [...prototypesFrom(Object.getPrototypeOf(prototype)), prototype];
}

function descriptorsOf(holder: object): [string | symbol, PropertyDescriptor][] {
  return Reflect.ownKeys(holder).map((key) => [key, Object.getOwnPropertyDescriptor(holder, key) ?? {}]);
}
