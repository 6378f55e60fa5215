import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

/** The headless shell comes first, because the full browser loads its own interface while the first test opens its page. */
const CANDIDATES = [
  process.env.CHROMIUM,
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

const program = CANDIDATES.find((path) => path !== undefined && existsSync(path));

/** Whether tests may be skipped without a browser. Never with `CI` set, where a skip would look like a pass. */
export const mayLackChromium = program === undefined && !process.env.CI;

if (mayLackChromium) {
  console.warn('\nCHROMIUM IS NOT INSTALLED: tests with it are SKIPPED. Install it, or set CHROMIUM to its path.\n');
}

export async function startChromium(): Promise<Browser> {
  if (program === undefined)
    throw new Error('Chromium is not installed: `apt-get install chromium-headless-shell`, or set CHROMIUM.');
  return chromium.launch({
    executablePath: program,
    // As root, which CI is, it does not start with its sandbox. It loads nothing but the pages of these tests.
    args: ['--no-sandbox', '--disable-dev-shm-usage'],
  });
}
