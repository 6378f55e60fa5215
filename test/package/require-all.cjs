// Program: requires each argument. Prints its export names, and whether `import` returns the same values.

async function inspect(specifier) {
  const required = require(specifier);
  const imported = await import(specifier);
  const names = Object.keys(required).sort();
  return { names, isShared: names.every((name) => required[name] === imported[name]) };
}

async function main() {
  const results = {};
  for (const specifier of process.argv.slice(2)) results[specifier] = await inspect(specifier);
  process.stdout.write(JSON.stringify(results));
}

void main();
