/**
 * Moves a robot between the zones of one swarm file (docs/reference/large-sites.md). The current zone is saved
 * on disk, so that the robot resumes there after a power cut.
 */

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../../src/common/format.ts';
import { type MemberIndex, memberId } from '../../src/protocol/index.ts';
import { findMember } from '../config/find-member.ts';
import { attempt } from '../platform/errors.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { replaceFile } from '../store/replace-file.ts';
import { describeFileError } from '../store/store-error.ts';

/** A robot's configuration and index in one zone. */
export interface ZoneMembership {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
}

export class Travel {
  current: ZoneMembership;
  private next: ZoneMembership | null = null;
  private readonly id: string;
  private readonly load: (zone: string) => Promise<SwarmConfig>;
  /** Folder and name of the file that stores the current zone. */
  private readonly folder: string;
  private readonly name: string;

  /** `load` rejects with ConfigError where the swarm file has no such zone. */
  constructor(start: ZoneMembership, load: (zone: string) => Promise<SwarmConfig>) {
    this.current = start;
    this.load = load;
    this.id = memberId(start.config.roster, start.self);
    this.folder = start.config.state;
    this.name = `${this.id}.zone`;
  }

  /** Switches to the saved zone, if any. Returns an error message, or null on success. */
  async resume(): Promise<string | null> {
    const zone = attempt(() => readFileSync(join(this.folder, this.name), 'utf8').trim());
    if (!zone || zone === this.current.config.zone) return null;
    try {
      this.current = await this.membershipIn(zone);
      return null;
    } catch (error) {
      return `cannot return to the previous zone ${zone}, starting in zone ${this.current.config.zone} instead: ${errorMessage(error)}`;
    }
  }

  /** Deletes the saved zone, because the operator chose a zone explicitly. */
  forget(): void {
    rmSync(join(this.folder, this.name), { force: true });
  }

  /**
   * Saves `zone` as the destination. Returns null if the member may now stop here, or an error
   * message.
   */
  async prepare(zone: string): Promise<string | null> {
    if (zone === this.current.config.zone) return `${this.id} is already in zone ${zone}`;
    try {
      this.next = await this.membershipIn(zone);
    } catch (error) {
      return errorMessage(error);
    }
    try {
      await replaceFile(this.folder, this.name, Buffer.from(`${zone}\n`));
      return null;
    } catch (error) {
      return describeFileError('save', join(this.folder, this.name), error);
    }
  }

  /** Switches to the prepared zone, after the member has stopped in the old one. */
  go(): void {
    this.current = this.next ?? this.current;
    this.next = null;
  }

  private async membershipIn(zone: string): Promise<ZoneMembership> {
    const config = await this.load(zone);
    return { config, self: findMember(config, this.id, 'robot') };
  }
}
