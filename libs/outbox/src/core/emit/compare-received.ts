import { types } from 'node:util';
import { isComposite, isPlainObject } from '../event/json.js';

export interface Differences {
  /** Paths, written as in a Violation, at which a handler's instance may differ from the emitted event. */
  readonly changed: Set<string>;
  /** Whether a plain object became an instance, whose rules have not been run yet. */
  hasNewInstances: boolean;
}

export function compareReceived(event: object, received: object): Differences {
  const differences: Differences = { changed: new Set(), hasNewInstances: false };
  compare(event, received, '', differences);
  return differences;
}

function compare(sent: unknown, received: unknown, path: string, differences: Differences): void {
  if (sent === undefined || sent === received || (typeof sent === 'string' && sent.toWellFormed() === received)) return;
  if (!isComposite(sent) || !isComposite(received)) differences.changed.add(path);
  else if (typeof sent.toJSON === 'function') {
    const isSameDate = types.isDate(sent) && types.isDate(received) && sent.getTime() === received.getTime();
    if (!isSameDate) differences.changed.add(path);
  } else {
    differences.hasNewInstances ||= isPlainObject(sent) && !isPlainObject(received);
    for (const key of Object.keys(sent)) {
      if (!(key in Object.prototype)) compare(sent[key], received[key], `${path}${key}.`, differences);
    }
  }
}
