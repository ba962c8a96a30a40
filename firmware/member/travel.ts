/**
 * A robot that travels between the zones of one swarm file (docs/run/zones.md). Where it is now stands on its disk: after a
 * power cut it goes on there, and not where it began.
 */

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type MemberIndex, memberId } from '../../src/protocol/index.ts';
import { findMember } from '../config/find-member.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import { replaceFile } from '../store/replace-file.ts';
import { describeTrouble } from '../store/store-error.ts';

/** A robot in a zone. */
export interface Stay {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
}

export class Travel {
  /** Where it is. */
  stay: Stay;
  private next: Stay | null = null;
  private readonly id: string;
  private readonly load: (zone: string) => Promise<SwarmConfig>;
  /** What the disk knows of it. */
  private readonly folder: string;
  private readonly name: string;

  /** `load` rejects with ConfigError where the swarm file has no such zone. */
  constructor(start: Stay, load: (zone: string) => Promise<SwarmConfig>) {
    this.stay = start;
    this.load = load;
    this.id = memberId(start.config.roster, start.self);
    this.folder = start.config.state;
    this.name = `${this.id}.zone`;
  }

  /** Goes on where it was when the power failed; returns why it cannot, in plain words, or null. */
  async resume(): Promise<string | null> {
    const zone = this.remembered();
    if (zone === null || zone === this.stay.config.zone) return null;
    try {
      this.stay = await this.stayIn(zone);
      return null;
    } catch (error) {
      return `was in zone ${zone} last, and starts in ${this.stay.config.zone}: ${wordsOf(error)}`;
    }
  }

  /** It was started in a zone of somebody's choice. */
  forget(): void {
    rmSync(join(this.folder, this.name), { force: true });
  }

  /** Null when it may end here, to go on in that zone: the disk knows it by then. Else why not, in plain words. */
  async prepare(zone: string): Promise<string | null> {
    if (zone === this.stay.config.zone) return `${this.id} is in zone ${zone}`;
    try {
      this.next = await this.stayIn(zone);
    } catch (error) {
      return wordsOf(error);
    }
    try {
      await replaceFile(this.folder, this.name, Buffer.from(`${zone}\n`));
      return null;
    } catch (error) {
      return describeTrouble('save', join(this.folder, this.name), error);
    }
  }

  /** It has ended where it was. */
  go(): void {
    this.stay = this.next ?? this.stay;
    this.next = null;
  }

  private async stayIn(zone: string): Promise<Stay> {
    const config = await this.load(zone);
    return { config, self: findMember(config, this.id, 'robot') };
  }

  private remembered(): string | null {
    try {
      return readFileSync(join(this.folder, this.name), 'utf8').trim() || null;
    } catch {
      return null;
    }
  }
}

/** Whatever it is, it is an answer to a command, and no reason to end. */
function wordsOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
