import { auditLog } from './audit-log.js';
import { blockedKeys } from './blocked-keys.js';
import { deadLetters } from './dead-letters.js';
import { el, update } from './dom.js';
import { events } from './events.js';
import { failures } from './failures.js';
import { FilterForm } from './filter-form.js';
import { count } from './format.js';
import { inbox } from './inbox.js';
import { LiveView, sparingly, steadily } from './live-view.js';
import { drawOverview, loadOverview, showUnknown } from './overview.js';
import { replay, showReplayProgress } from './replay.js';
import { countDead } from './sentences.js';
import { state } from './state.js';

/** A tab has a `title`, `load(query, signal)` and `draw(data, query)`, and may have a `lead` and a `filter`. */
const TABS = {
  overview: { title: 'Overview' },
  events,
  failures,
  'dead-letters': deadLetters,
  'blocked-aggregates': blockedKeys,
  replay,
  inbox,
  changes: auditLog,
};

const title = document.getElementById('section-title');
const controls = document.getElementById('controls');
const results = document.getElementById('results');
let badge = '';
let form;
/** The view of the open tab. Undefined on the overview, and while the filter is being edited. */
let view;

/** Runs whichever tab is open, because the headline and the other tabs depend on it. */
const overview = new LiveView({
  load: loadOverview,
  restMs: steadily,
  draw(data) {
    const nodes = drawOverview(data);
    const dead = countDead(data.destinations).own;
    showNavigation(dead === 0 ? '' : count(dead));
    showReplayProgress();
    form?.offerDestinations();
    return nodes;
  },
  onFailure(message) {
    showUnknown(message);
    showNavigation('');
  },
});

addEventListener('hashchange', () => {
  // A dialog belongs to the view that opened it.
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  openTab();
  title.focus();
});
addEventListener('outbox-change', async () => {
  await refresh();
  // What had the focus may be gone with the change.
  if (document.activeElement === document.body) title.focus();
});
document.addEventListener('visibilitychange', () => document.hidden || refresh());
await Promise.all([overview.refresh(), openTab()]);
document.body.dataset.ready = 'true';

function refresh() {
  return Promise.all([overview.refresh(), view?.refresh()]);
}

/** The URL holds the tab, its filter and its page, so every view can be linked. */
function address() {
  const [, asked, search] = /^#?([^?]*)(.*)$/.exec(location.hash);
  const query = Object.fromEntries([...new URLSearchParams(search)].filter(([, value]) => value !== ''));
  return { name: Object.hasOwn(TABS, asked) ? asked : 'overview', query };
}

function showNavigation(dead) {
  badge = dead;
  const links = Object.entries(TABS).map(([name, tab]) =>
    el(
      'a',
      { href: `#${name}`, 'aria-current': name === address().name && 'page', hidden: tab === inbox && !state.hasInbox },
      tab.title,
      el('span', { class: 'badge' }, tab === deadLetters ? badge : ''),
    ),
  );
  update(document.getElementById('sections'), links);
}

function openTab() {
  const { name, query } = address();
  const tab = TABS[name];
  showNavigation(badge);
  title.textContent = tab.title;
  title.classList.toggle('hidden', name === 'overview');
  form = tab.filter && !query.show ? new FilterForm(tab.filter, query, { onEdit, onSubmit }) : undefined;
  controls.replaceChildren(tab.lead ?? '', form?.element ?? '');
  return name === 'overview' ? show(overview.element) : load();
}

/** Results go with the filter that found them, and so do their actions. */
function onEdit() {
  show(el('p', { class: 'minor' }, `The filter has changed. Press ${TABS[address().name].filter.verb} to apply it.`));
}

function onSubmit(filter) {
  const hash = `#${address().name}?${new URLSearchParams(filter)}`;
  if (hash !== location.hash) history.pushState(null, '', hash);
  load();
}

function load() {
  const { name, query } = address();
  const tab = TABS[name];
  const next = new LiveView({
    load: (signal) => tab.load(query, signal),
    draw: (data) => tab.draw(data, query),
    restMs: sparingly,
  });
  show(next.element);
  view = next;
  return view.refresh();
}

function show(element) {
  view?.stop();
  view = undefined;
  results.replaceChildren(element);
}
