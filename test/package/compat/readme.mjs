import { readFileSync } from 'node:fs';

const README = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');
const SECTION = README.slice(README.indexOf('\n## Example\n'));
const [, cli] = /^npx @nestjs\/cli@(\d+) new /m.exec(SECTION);
const [, packages] = /^npm install nestjs-transactional-outbox (.+)$/m.exec(SECTION);
const [, appModule] = /^```ts tutorial=readme\/src\/app\.module\.ts\n(.*?)^```/ms.exec(SECTION);

/** The README's example, with only the packages that the README installs. */
export const readmeApplication = {
  cli,
  appModule,
  dependencies: dependenciesOf(packages),
  shipments: 'orders where shipped',
};

/** Turns the arguments of `npm install` into the dependencies of a manifest. */
export function dependenciesOf(specifiers) {
  return Object.fromEntries(
    specifiers.split(' ').map((specifier) => {
      const [name, version = '*'] = specifier.split(/(?!^)@/);
      return [name, version];
    }),
  );
}
