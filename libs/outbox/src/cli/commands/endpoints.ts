import type { FailingEndpoint } from '../../operations/destinations/failing-endpoint.js';
import type { Answer } from '../answer.js';
import { addCommand, type Call, type Shelf, withLimit } from '../command.js';
import { table } from '../print/table.js';
import { when } from '../print/when.js';
import { requireKnownDestination } from '../selection.js';

interface EndpointOptions {
  readonly destination?: string;
  readonly limit: number;
}

export function addEndpoints(shelf: Shelf): void {
  const command = addCommand(shelf, shelf.program, 'endpoints', 'list failing endpoints and hosts', list);
  withLimit(command).option('--destination <name>', 'filter by destination');
}

async function list({ session, options: { destination, limit } }: Call<EndpointOptions>): Promise<Answer> {
  const services = await session.outbox();
  await requireKnownDestination(destination, session, services);
  const found = await services.destinations.failingEndpoints({ destination, limit: limit + 1 });
  const endpoints = found.slice(0, limit);
  const hasMore = found.length > limit;
  const more = hasMore ? '\n\nThere are more. Raise --limit to list them.' : '';
  return { data: { endpoints, hasMore }, text: `${inWords(endpoints)}${more}` };
}

function inWords(endpoints: readonly FailingEndpoint[]): string {
  if (endpoints.length === 0) return 'No failing endpoints or hosts.';
  return table(endpoints, [
    ['destination', ({ destination }) => destination],
    ['kind', ({ kind }) => kind],
    ['name', ({ name }) => name],
    ['since', ({ failingSince }) => when(failingSince)],
    ['failures', ({ failedCount }) => failedCount],
    ['breaker', ({ isBreakerOpen }) => (isBreakerOpen ? 'open' : 'closed')],
    ['next probe', ({ isBreakerOpen, resumeAt }) => (isBreakerOpen ? (when(resumeAt) ?? 'due') : '-')],
    ['pending', ({ hasPending }) => (hasPending ? 'yes' : '-')],
    ['error', ({ error }) => error],
  ]);
}
