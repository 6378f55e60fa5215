import { readFileSync } from 'node:fs';

const read = (page) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8');

const [, INSTALLATION] = read('README.md').split('\n## Installation\n');
const [, pack, install, init] = /^```sh\n(.+)\n(.+)\n(.+)\n```/m.exec(INSTALLATION);

/** The commands of the README's installation, as they are printed. */
export const printedInstallation = { pack, install, init };

const [, TUTORIAL] = read('docs/guides/getting-started.md').split('\n## ');
const sources = [...TUTORIAL.matchAll(/^```ts file=(\S+)\n(.*?)^```/gms)].map(([, name, text]) => ({ name, text }));

/** The tutorial's application, with only the packages that its section and the README install. */
export const readmeApplications = applicationsOf(TUTORIAL, (application) => ({
  ...application,
  sources,
  shipments: 'reservations',
}));

/** The application that a page's commands create, and the one with the previous versions that its text names. */
function applicationsOf(page, complete) {
  const [, cli] = /^npx @nestjs\/cli@(\d+) new /m.exec(page);
  const commands = [...`${install}\n${page}`.matchAll(/^npm install (?:\S+\.tgz |--save-dev )?(.+)$/gm)];
  const packages = commands.flatMap(([, list]) => list.split(' '));
  const [, previousCli, ...previousPackages] = /use `@nestjs\/cli@(\d+)`,\s`(\S+)`\sand\s`(\S+)`/.exec(page);
  return {
    newest: complete({ cli, type: 'esm', dependencies: dependenciesOf(packages) }),
    previous: complete({ cli: previousCli, dependencies: dependenciesOf([...packages, ...previousPackages]) }),
  };
}

/** Turns the arguments of `npm install` into the dependencies of a manifest. The last version of a package wins. */
function dependenciesOf(specifiers) {
  return Object.fromEntries(
    specifiers.map((specifier) => {
      const [name, version = '*'] = specifier.split(/(?!^)@/);
      return [name, version];
    }),
  );
}
