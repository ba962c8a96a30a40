/** The numbering that a running member reports, which follows the state that it saves. */

import type { Durable } from '../../src/protocol/index.ts';
import type { StateStore } from '../../src/runtime/durable-file.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import { storedNumbering, withListedMembers } from '../config/stored-numbering.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import type { NumberingReport, NumberingSource } from '../telemetry/numbering-report.ts';

interface MemberNumberingOptions {
  readonly config: SwarmConfig;
  readonly id: string;
  readonly durable: Durable;
  readonly ring: () => KeyRing;
  readonly isDeployed: boolean;
}

export class MemberNumbering implements NumberingSource {
  readonly ring: () => KeyRing;
  private readonly options: MemberNumberingOptions;
  private durable: Durable;

  constructor(options: MemberNumberingOptions) {
    this.options = options;
    this.ring = options.ring;
    this.durable = options.durable;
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
    const { config, id, isDeployed } = this.options;
    const inUse = withListedMembers(this.durable, config.roster, config.givenNumbers);
    const stored = storedNumbering(new Map([[id, inUse]]));
    return stored && { members: stored.members, isGiven: stored.isGiven, isDeployed };
  }
}
