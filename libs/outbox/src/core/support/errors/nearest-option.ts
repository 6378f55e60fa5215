import { distance } from 'fastest-levenshtein';
import { isCollection, type NameTree } from './option-names.js';

interface Candidate {
  readonly name: string;
  readonly path: string;
}

/**
 * The paths of the options that a name was most probably meant for; empty if none is similar. Of equally similar options, those
 * beside the name are preferred to those at other levels.
 */
export function nearestOptions(name: string, beside: NameTree, prefix: string, root: NameTree): string[] {
  const distanceTo = (candidate: Candidate): number => distance(name.toLowerCase(), candidate.name.toLowerCase());
  const isSimilar = (candidate: Candidate): boolean =>
    distanceTo(candidate) <= Math.ceil(Math.max(name.length, candidate.name.length) / 3);
  const everywhere = candidatesIn(root, '').filter(isSimilar);
  const siblings = Object.keys(beside)
    .map((sibling) => ({ name: sibling, path: prefix + sibling }))
    .filter(isSimilar);
  const least = Math.min(...everywhere.map(distanceTo));
  const isNearest = (candidate: Candidate): boolean => distanceTo(candidate) === least;
  return (siblings.some(isNearest) ? siblings : everywhere).filter(isNearest).map(({ path }) => path);
}

function candidatesIn(names: NameTree, prefix: string): Candidate[] {
  return Object.entries(names).flatMap(([name, nested]) => {
    const own = { name, path: prefix + name };
    if (typeof nested !== 'object') return [own];
    const below = isCollection(nested)
      ? candidatesIn(nested[0], `${own.path}.*.`)
      : candidatesIn(nested, `${own.path}.`);
    return [own, ...below];
  });
}
