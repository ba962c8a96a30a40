/** The numbering that a running member reports and records, which follows the state that it saves. */

import { errorMessage } from '../../src/common/format.ts';
import { type Durable, memberId } from '../../src/protocol/index.ts';
import type { StateStore } from '../../src/runtime/durable-file.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import { lockKey, originOf, readLocks, saveLock, zoneLocks } from '../config/members-lock.ts';
import { storedNumbering, withListedMembers } from '../config/stored-numbering.ts';
import { isCompatible, numberingOf } from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { systemDisk } from '../store/disk.ts';
import type { NumberingReport, NumberingSource } from '../telemetry/numbering-report.ts';
import type { MemberResources, ResourceOptions } from './resources.ts';

interface MemberNumberingOptions extends Pick<ResourceOptions, 'config' | 'self' | 'log'> {
  readonly resources: MemberResources;
}

export class MemberNumbering implements NumberingSource {
  readonly ring: () => KeyRing;
  private readonly options: MemberNumberingOptions;
  private durable: Durable;
  private mayLackLock: boolean;

  constructor(options: MemberNumberingOptions, ring: () => KeyRing) {
    this.options = options;
    this.ring = ring;
    const { durable, platform, settings } = options.resources;
    this.durable = durable;
    // Flashing writes the lock of a board, and of a hub's file, whose trial must leave none.
    const isFlashed = settings.configuration !== null || options.config.hub !== undefined;
    this.mayLackLock = !isFlashed && platform.disk === systemDisk;
  }

  watch(store: StateStore): StateStore {
    return {
      save: (durable) => {
        this.durable = durable;
        // Until the member has joined, its numbers are only a guess.
        if (this.mayLackLock && durable.standing === 'member') this.writeLock();
        return store.save(durable);
      },
    };
  }

  private writeLock(): void {
    const { config, self, log } = this.options;
    this.mayLackLock = false;
    try {
      lockOwnNumbers(config, memberId(config.roster, self), this.durable);
    } catch (error) {
      log.warn(`cannot write members.lock: ${errorMessage(error)}`);
    }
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

/** Records the numbers with which a member has joined, unless the zone has a lock. */
export function lockOwnNumbers(config: SwarmConfig, id: string, durable: Durable): void {
  const found = readLocks(config);
  if (found.damaged.length > 0 || zoneLocks(found, lockKey(config)).length > 0) return;
  const own = storedNumbering(new Map([[id, durable]]));
  if (own?.isDoubtful === false && isCompatible(own.members, numberingOf(config.roster)))
    saveLock({ config, lock: { members: own.members, files: [], origin: originOf(config) } });
}
