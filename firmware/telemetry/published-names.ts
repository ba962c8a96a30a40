/** The display names that a member publishes: its own and, on a gateway, those of the others. */

import type { SwarmConfig } from '../settings/swarm-config.ts';

export class PublishedNames {
  private names: ReadonlyMap<string, string>;
  private readonly watchers = new Map<() => void, string>();

  constructor(names: SwarmConfig['names']) {
    this.names = new Map(names);
  }

  get(id: string): string | undefined {
    return this.names.get(id);
  }

  /** Replaces all names. */
  set(names: SwarmConfig['names']): void {
    const before = this.names;
    this.names = new Map(names);
    for (const [onChange, id] of this.watchers) if (before.get(id) !== this.get(id)) onChange();
  }

  /** Returns a function that stops watching. */
  watch(id: string, onChange: () => void): () => void {
    this.watchers.set(onChange, id);
    return () => void this.watchers.delete(onChange);
  }
}
