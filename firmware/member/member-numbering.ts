/** The numbering that a running member reports, which follows the state that it saves. */

import { type Durable, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import type { StateStore } from '../../src/runtime/durable-file.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import { storedNumbering, withListedMembers } from '../config/stored-numbering.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import type { NumberingReport, NumberingSource } from '../telemetry/numbering-report.ts';
import type { MemberResources } from './resources.ts';

interface MemberNumberingOptions {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly resources: MemberResources;
}

export class MemberNumbering implements NumberingSource {
  readonly ring: () => KeyRing;
  private readonly options: MemberNumberingOptions;
  private durable: Durable;

  constructor(options: MemberNumberingOptions, ring: () => KeyRing) {
    this.options = options;
    this.ring = ring;
    this.durable = options.resources.durable;
  }

  watch(store: StateStore): StateStore {
    return {
      save: (durable) => {
        this.durable = durable;
        return store.save(durable);
      },
    };
  }

  version(): number {
    return this.durable.changes?.length ?? 0;
  }

  /** The numbers in use, which the state lacks while it contradicts the swarm file. */
  report(): NumberingReport | null {
    const { config, self, resources } = this.options;
    const id = memberId(config.roster, self);
    const isDeployed = resources.settings.configuration !== null;
    const inUse = withListedMembers(this.durable, config.roster, config.givenNumbers);
    const stored = storedNumbering(new Map([[id, inUse]]));
    return stored && { members: stored.members, isGiven: stored.isGiven, isDeployed };
  }
}
