/** The web server's interface to the monitor. */

import type { Queries } from '../history/queries.ts';
import type { SwarmView } from '../view/view.ts';
import type { CommandAnswer, CommandRequest } from '../view/wire.ts';

export interface WebMonitor {
  view(): SwarmView;
  /** The broker's state, without the cost of building the whole view. */
  readonly broker: { readonly up: boolean; readonly reason: string | null };
  /** A Snapshot as JSON. */
  snapshot(): string;
  /** Subscribes to deltas, ticks and events as JSON. Returns a function that unsubscribes. */
  listen(onText: (text: string) => void): () => void;
  /** Null if the monitor keeps no history. */
  readonly queries: Queries | null;
  /** Sends a command to a member and waits for the reply. `by` is recorded in the history. */
  command(request: CommandRequest, by: string): Promise<CommandResult>;
  wallMs(): number;
}

export interface CommandResult extends CommandAnswer {
  /** `unknown`: the member does not exist or cannot be reached. */
  readonly outcome: 'ok' | 'refused' | 'no-answer' | 'unknown';
}
