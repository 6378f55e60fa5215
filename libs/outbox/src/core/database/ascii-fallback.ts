import { sqlStateOf } from './sql-state.js';

const UNTRANSLATABLE_CHARACTER = '22P05';

/**
 * Runs a write that stores error texts or labels. If the database's encoding lacks one of their characters, it runs again
 * with every character outside ASCII escaped.
 */
export async function withAsciiFallback<T>(write: (encode: (text: string) => string) => Promise<T>): Promise<T> {
  try {
    return await write((text) => text);
  } catch (error) {
    if (sqlStateOf(error) !== UNTRANSLATABLE_CHARACTER) throw error;
    return write(escapeToAscii);
  }
}

function escapeToAscii(text: string): string {
  return text.replace(/\P{ASCII}/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}
