// @ts-check
import { button, el, update } from './dom.js';
import { moment } from './format.js';

const EVERY_MS = 5000;
/** After this time a view says that it has no response. It keeps waiting, because some searches are slow. */
const LATE_MS = 8000;
const LONGEST_REST_MS = 60_000;

/**
 * The only way in which the page reads: a view shows the response to its latest request, or says that it has none.
 * @template Data
 */
export class LiveView {
  #notice = el('div', {});
  #content = el('div', {}, el('p', { class: 'minor', role: 'status' }, 'Loading …'));
  element = el('div', {}, this.#notice, this.#content);
  #source;
  #request = new AbortController();
  #timer = 0;
  /** @type {Date | undefined} */
  #loadedAt;

  /**
   * @param {object} source
   * @param {(signal: AbortSignal) => Promise<Data>} source.load
   * @param {(data: Data) => (Node | string | false | undefined)[]} source.draw
   * @param {(message: string) => void} [source.onFailure]
   * @param {(tookMs: number) => number} [source.restMs] the time until the next request. Without it, the view loads once.
   */
  constructor(source) {
    this.#source = source;
  }

  /** Never rejects. */
  async refresh() {
    this.stop();
    this.#request = new AbortController();
    const { signal } = this.#request;
    const { load, restMs } = this.#source;
    const startedAt = performance.now();
    this.#timer = window.setTimeout(() => this.#fail('The application has not responded yet.'), LATE_MS);
    let rest = EVERY_MS;
    try {
      const data = await load(signal);
      if (signal.aborted) return;
      this.show(data);
      this.#loadedAt = new Date();
      rest = restMs?.(performance.now() - startedAt) ?? rest;
      this.#say(rest > EVERY_MS ? 'This list is slow to read, so it is refreshed less often.' : undefined, 'status');
    } catch (error) {
      if (signal.aborted) return;
      this.#fail(error instanceof Error ? error.message : String(error));
    }
    clearTimeout(this.#timer);
    // A page in the background refreshes when it becomes visible.
    if (restMs) this.#timer = window.setTimeout(() => document.hidden || this.refresh(), rest);
  }

  /** @param {Data} data */
  show(data) {
    update(this.#content, this.#source.draw(data));
  }

  stop() {
    this.#request.abort();
    clearTimeout(this.#timer);
  }

  /** @param {string} message */
  #fail(message) {
    if (this.#loadedAt === undefined) this.#content.replaceChildren();
    this.#say(message.replace(/(?<![.?!])$/, '.'), 'alert');
    this.#source.onFailure?.(message);
  }

  /** @param {string | undefined} text @param {'alert' | 'status'} role */
  #say(text, role) {
    const age = this.#loadedAt === undefined ? '' : ` Showing data as of ${moment(this.#loadedAt)}.`;
    const retry = button('Refresh', { onclick: () => this.refresh() });
    this.#content.classList.toggle('stale', role === 'alert');
    update(this.#notice, [text && el('div', { class: 'trouble', role }, el('p', {}, text, age), retry)]);
  }
}

export const steadily = () => EVERY_MS;

/** Keeps an open page from running a slow search all the time. @param {number} tookMs */
export const sparingly = (tookMs) => Math.min(Math.max(EVERY_MS, 5 * tookMs), LONGEST_REST_MS);
