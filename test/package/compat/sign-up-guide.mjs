import { readFileSync } from 'node:fs';
import { dependenciesOf } from './readme.mjs';

const GUIDE = readFileSync(new URL('../../../docs/guides/sign-up.md', import.meta.url), 'utf8');
const [, setup] = /^```bash[^\n]*\n(.*?)^```/ms.exec(GUIDE);
const [, cli] = /@nestjs\/cli@(\d+) new/.exec(setup);
const commands = [...setup.matchAll(/^npm install (?:nestjs-transactional-outbox|--save-dev) (.+)$/gm)];
const packages = commands.map(([, list]) => list).join(' ');

/** The sign-up guide's application. Terminus is the only package that the guide does not install. */
export const signUpApplication = { cli, dependencies: { ...dependenciesOf(packages), '@nestjs/terminus': cli } };
