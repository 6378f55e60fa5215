// Program: imports the packages of its first argument, then those of its second. Prints the globals that the latter changed.

const [peers, entries] = process.argv.slice(2).map((list) => list.split(','));

// Node defines many globals on first use, so they are read before they are compared.
const readGlobals = () => new Map(Reflect.ownKeys(globalThis).map((key) => [key, globalThis[key]]));
// Reading these would load Node's copy of undici, whose dispatcher keeps another copy from installing its own.
for (const name of ['Headers', 'Request', 'Response', 'FormData', 'MessageEvent', 'WebSocket', 'EventSource']) {
  Object.defineProperty(globalThis, name, { value: class {}, configurable: true, writable: true });
}

for (const peer of peers) await import(peer);
const before = readGlobals();
for (const entry of entries) await import(entry);
const changed = [...readGlobals()].filter(([key, value]) => !before.has(key) || !Object.is(before.get(key), value));
process.stdout.write(JSON.stringify(changed.map(([key]) => String(key))));
