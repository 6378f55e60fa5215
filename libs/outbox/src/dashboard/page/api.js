// Relative to this file: only the browser knows what stands before the path.
const API = new URL('../api/', import.meta.url);

/** Ends a request on a dead connection. A view says much earlier that its response is late. */
const TIMEOUT_MS = 120_000;

/** @param {Record<string, unknown>} [query] @param {AbortSignal} [signal] */
export function get(path, query = {}, signal = undefined) {
  return request(`${path}?${new URLSearchParams(query)}`.replace(/\?$/, ''), {}, signal);
}

/** Changes something, or asks what a change would reach. @param {AbortSignal} [signal] */
export function post(path, body, signal = undefined) {
  const headers = { 'content-type': 'application/json', 'x-outbox-dashboard': '1' };
  return request(path, { method: 'POST', headers, body: JSON.stringify(body) }, signal);
}

/** The error has `isRefusal` if it is certain that nothing was changed. */
async function request(path, init, canceled = new AbortController().signal) {
  const signal = AbortSignal.any([canceled, AbortSignal.timeout(TIMEOUT_MS)]);
  const response = await fetch(new URL(path, API), { ...init, signal, cache: 'no-store' }).catch(() => {
    throw new Error('The application is not responding.');
  });
  const data = await response.json().catch(() => undefined);
  if (response.ok && data !== undefined) return data;
  throw Object.assign(new Error(reasonOf(response, data)), { isRefusal: !response.ok && response.status < 500 });
}

function reasonOf({ ok, status }, data) {
  if (status === 401) return 'You are no longer signed in. Reload the page.';
  const said = typeof data?.message === 'string' ? data.message : undefined;
  if (status === 403) return `Permission denied. ${said ?? ''}`;
  return said ?? (ok ? 'The response could not be read.' : `The application returned status ${status}.`);
}
