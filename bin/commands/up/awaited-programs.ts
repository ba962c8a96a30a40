/** Tracks the members that `roost up` cannot start, because the user starts their programs. */

import type { SwarmView } from '../../../monitor/view/view.ts';

export class AwaitedPrograms {
  /** The members that have not joined yet. */
  ids: readonly string[];

  constructor(ids: readonly string[]) {
    this.ids = ids;
  }

  /** Null once all have joined. */
  get note(): string | null {
    if (this.ids.length === 0) return null;
    return (
      `waiting for you to start the program for ${this.ids.join(', ')}; other robots may not be able to charge yet, ` +
      'because a pad that has just started waits until all robots have responded or their leases have expired'
    );
  }

  /** Returns a message for each member that has joined since the last call. */
  take(view: () => SwarmView): string[] {
    if (this.ids.length === 0) return [];
    const { robots, pads } = view();
    const joined = this.ids.filter((id) => (robots[id] ?? pads[id])?.online === true);
    this.ids = this.ids.filter((id) => !joined.includes(id));
    return joined.map((id) => `the program for ${id} has joined`);
  }
}
