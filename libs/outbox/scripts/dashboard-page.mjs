// Puts the dashboard's page into a module, so that an application's bundler includes it. Both formats share that module.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const SOURCES = new URL('../src/dashboard/page/', import.meta.url);

/** A plugin that makes the dashboard's entry import the file of `embedPage` instead of the module that reads a folder. */
export const useEmbeddedPage = {
  name: 'embedded-page',
  resolveId: (id) => (id === './page-texts.js' ? { id: './page-texts.cjs', external: true } : null),
};

/**
 * @param {string} compiled the folder of the compiled modules.
 * @returns {Promise<[string, string]>} the module's path in `dist`, and its code.
 */
export async function embedPage(compiled) {
  const { readPageTexts } = await import(pathToFileURL(join(compiled, 'dashboard/page-texts.js')).href);
  // Escaped, because some bundler plugins replace the text `import.meta.url` even inside a string.
  const texts = JSON.stringify(readPageTexts(SOURCES), null, 2).replaceAll('import', '\\u0069mport');
  return ['dashboard/page-texts.cjs', `exports.readPageTexts = () => (${texts});\n`];
}
