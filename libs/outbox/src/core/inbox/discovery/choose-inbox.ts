import type { InjectionToken } from '@nestjs/common';
import { DataSource } from 'typeorm';
import { nameOfToken } from '../../config/tokens.js';
import { ConfigurationError } from '../../support/errors/startup-errors.js';

/**
 * The inbox that a handler means: the one that it names, else the only one, else that of the default DataSource.
 *
 * @param inboxes tokens of the DataSources that have one.
 * @throws ConfigurationError when there is no such inbox.
 */
export function chooseInbox(
  where: string,
  named: InjectionToken | undefined,
  inboxes: readonly InjectionToken[],
): InjectionToken {
  const [only, ...others] = inboxes;
  const chosen = named ?? (others.length === 0 ? only : DataSource);
  if (chosen !== undefined && inboxes.includes(chosen)) return chosen;
  throw new ConfigurationError(
    `${where} uses the DataSource ${nameOfToken(chosen ?? DataSource)}, which has no inbox. There are inboxes for: ${inboxes.map(nameOfToken).join(', ')}. Set one of them as "dataSource" of @InboxConsumer.`,
  );
}
