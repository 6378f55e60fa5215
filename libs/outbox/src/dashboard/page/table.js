import { el } from './dom.js';

/**
 * A table which becomes a list of cards on a narrow screen. The roles are named, because a browser takes them away from what
 * is not laid out as a table.
 *
 * @param {string} label
 * @param {(string | { title: string, isNumber?: boolean, node?: Node })[]} columns
 * @param {(Node | string)[][]} rows
 * @param {string[]} [ids] what the controls of each row act on
 */
export function table(label, columns, rows, ids = []) {
  const heads = columns.map((column) => (typeof column === 'string' ? { title: column } : column));
  return el(
    'table',
    { role: 'table', 'aria-label': label },
    el(
      'thead',
      { role: 'rowgroup' },
      el(
        'tr',
        { role: 'row' },
        ...heads.map(({ title, isNumber, node }) =>
          el('th', { role: 'columnheader', scope: 'col', class: isNumber ? 'number' : undefined }, node ?? title),
        ),
      ),
    ),
    el(
      'tbody',
      { role: 'rowgroup' },
      ...rows.map((cells, place) =>
        el(
          'tr',
          { role: 'row', 'data-id': ids[place] },
          ...cells.map((cell, index) =>
            el(
              'td',
              { role: 'cell', 'data-label': heads[index].title, class: heads[index].isNumber ? 'number' : undefined },
              cell,
            ),
          ),
        ),
      ),
    ),
  );
}

export function nothing(title, text) {
  return el('div', { class: 'nothing' }, el('p', {}, el('strong', {}, title)), el('p', {}, text));
}

/** Says why a list has no rows. `title` and `text` are for its first page without a filter. */
export function emptyList({ after, ...filter }, title, text) {
  if (after !== undefined) return nothing('This page is empty', 'Earlier pages may still have entries.');
  if (Object.keys(filter).length > 0) return nothing('Nothing matches', 'No entry matches the filter.');
  return nothing(title, text);
}

/** @param {string} tab @param {Record<string, string>} query @param {string | number} [next] the cursor of the next page */
export function pager(tab, { after, ...filter }, next) {
  const link = (text, query) => el('a', { href: `#${tab}?${new URLSearchParams(query)}` }, text);
  return el(
    'div',
    { class: 'pager' },
    after && link('First page', filter),
    next && link('Next page', { ...filter, after: next }),
  );
}

/** @param {[title: string, value: Node | string | undefined][]} entries those without a value are left out */
export function facts(entries) {
  const parts = entries.flatMap(([title, value]) => (value ? [el('dt', {}, title), el('dd', {}, value)] : []));
  return el('dl', { class: 'facts' }, ...parts);
}
