import { el, svg } from './dom.js';

const WIDTH = 300;
const HEIGHT = 44;
const SHORTEST_MS = 300_000;
/** As many as there are dots to tell them apart. */
const MOST_POINTS = 150;

/**
 * A small curve over time with its highest value; a gap is where nothing is known.
 * @param {(value: number) => string} describe words for a value.
 * @param {readonly (readonly [number, number | null])[]} points time in ms and value, oldest first.
 */
export function chart(name, describe, points, nowText, nowMs) {
  const known = points.filter(([, value]) => value !== null);
  const from = Math.min(points[0]?.[0] ?? nowMs, nowMs - SHORTEST_MS);
  const highest = Math.max(0, ...known.map(([, value]) => value));
  const peak = (word) => (known.length === 0 ? 'no data yet' : `${word} ${describe(highest)}`);
  const place = ([atMs, value]) => [
    ((atMs - from) / (nowMs - from)) * WIDTH,
    HEIGHT - 2 - (highest === 0 ? 0 : (value / highest) * (HEIGHT - 6)),
  ];
  const runs = runsOf(thinned(points)).map((run) => run.map(place));
  const label = `${name}: ${nowText} now, ${peak('at most')}`;
  return el(
    'figure',
    { class: 'chart' },
    el('figcaption', {}, el('span', { class: 'chart-title' }, name), el('span', { class: 'chart-now' }, nowText)),
    svg(
      'svg',
      { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': label },
      svg('path', { class: 'area', d: runs.map(areaOf).join('') }),
      svg('path', { class: 'line', d: runs.map(lineOf).join('') }),
    ),
    el(
      'p',
      { class: 'chart-scale' },
      el('span', {}, `last ${Math.round((nowMs - from) / 60_000)} min`),
      el('span', { class: 'chart-highest' }, peak('peak')),
    ),
  );
}

/** Of neighbours only the highest: a peak must not get lost. */
function thinned(points) {
  const size = Math.ceil(points.length / MOST_POINTS);
  if (size < 2) return points;
  const groups = [];
  for (let from = 0; from < points.length; from += size) groups.push(points.slice(from, from + size));
  return groups.map((group) =>
    group.reduce((highest, point) => ((point[1] ?? -1) > (highest[1] ?? -1) ? point : highest)),
  );
}

/** Stretches without a gap. */
function runsOf(points) {
  const runs = [[]];
  for (const point of points) {
    if (point[1] === null) runs.push([]);
    else runs.at(-1)?.push(point);
  }
  return runs.filter((run) => run.length > 0);
}

function lineOf(run) {
  // A single point would be invisible.
  const [[x, y]] = run;
  if (run.length === 1) return `M${x.toFixed(1)} ${y.toFixed(1)}h1`;
  return run.map(([px, py], index) => `${index === 0 ? 'M' : 'L'}${px.toFixed(1)} ${py.toFixed(1)}`).join('');
}

function areaOf(run) {
  if (run.length < 2) return '';
  const [first] = run[0];
  const [last] = run[run.length - 1];
  return `${lineOf(run)}L${last.toFixed(1)} ${HEIGHT}L${first.toFixed(1)} ${HEIGHT}Z`;
}
