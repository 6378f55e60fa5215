// The main entry of undici installs its agent as the dispatcher of the global `fetch`. These files do not, and the
// dependency's range allows only patch releases, which keep their paths.
import type * as undici from 'undici';
// @ts-expect-error The file has no declarations.
import connect from 'undici/lib/core/connect.js';
// @ts-expect-error The file has no declarations.
import Agent from 'undici/lib/dispatcher/agent.js';

export const buildConnector: typeof undici.buildConnector = connect;

/** The agent has `dispatch()`, but not `request()` and the other methods that the main entry adds. */
export function createAgent(options: undici.Agent.Options): undici.Agent {
  return new Agent(options);
}
