/**
 * The file `swarm.deployed`, in which a folder records the versions that it has deployed. It lies
 * beside the swarm file, so that a copy, a backup or a commit contains the matching record.
 *
 * Each line stands alone. Damage therefore costs only the affected lines, and a merge conflict
 * reads as the union of both sides.
 */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { decodeText, isSshTemplate } from '../../firmware/config/index.ts';
import { attempt } from '../../firmware/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';

export const RECORD_FILE = 'swarm.deployed';

/** The checksum of each part of a deployment: a configuration file, the program or the settings. */
export type Versions = ReadonlyMap<string, string>;

export interface RecordedMember {
  readonly swarm: string;
  readonly id: string;
}

interface KnownVersions {
  /** What the board may have. There are several while the outcome of a flashing is unknown. */
  current: string[];
  /** What this folder has replaced on the board. */
  replaced: string[];
}

const HEADER =
  '# roost flash records here what it deployed from this folder. Keep this file with the others.';
const LINE = /^(\S+\/\S+ \S+) current=([0-9a-f,]*) replaced=([0-9a-f,]*)$/;
const ADDRESS_LINE = /^(\S+\/\S+) ssh=(\S+)$/;
const MAX_VERSIONS = 10;

export function recordPath(swarmFile: string): string {
  return join(dirname(swarmFile), RECORD_FILE);
}

/** Empty if the file is missing or unreadable. */
export function readRecord(swarmFile: string): DeploymentRecord {
  return new DeploymentRecord(attempt(() => decodeText(readFileSync(recordPath(swarmFile)))) ?? '');
}

/** Throws if the file needs a change and cannot be written. */
export function updateRecord(swarmFile: string, change: (record: DeploymentRecord) => void): void {
  const record = readRecord(swarmFile);
  const before = record.text();
  change(record);
  if (record.text() !== before) writeAtomically(recordPath(swarmFile), record.text());
}

export class DeploymentRecord {
  /** By `SWARM/ID PART`. */
  private readonly entries = new Map<string, KnownVersions>();
  /** By `SWARM/ID`. The ID `%id` has the template for members without a line. */
  private readonly addresses = new Map<string, string>();

  constructor(text = '') {
    for (const line of text.split('\n')) {
      const [, member, address = ''] = ADDRESS_LINE.exec(line.trim()) ?? [];
      if (member !== undefined && isSshTemplate(address)) this.addresses.set(member, address);
      const [, key, current = '', replaced = ''] = LINE.exec(line.trim()) ?? [];
      if (key === undefined) continue;
      const entry = this.entry(key);
      entry.current = union(entry.current, current.split(','));
      entry.replaced = union(entry.replaced, replaced.split(','));
    }
  }

  /** Whether this folder has ever deployed this part to the member. */
  has(member: RecordedMember, part: string): boolean {
    return this.entries.has(keyOf(member, part));
  }

  /** Whether this folder has had this version, for any member. */
  knows(version: string): boolean {
    return [...this.entries.values()].some(
      ({ current, replaced }) => current.includes(version) || replaced.includes(version),
    );
  }

  hasReplaced(member: RecordedMember, part: string, version: string): boolean {
    const { current = [], replaced = [] } = this.entries.get(keyOf(member, part)) ?? {};
    return replaced.includes(version) && !current.includes(version);
  }

  /** The member's board may have these versions from now on. */
  add(member: RecordedMember, versions: Versions): void {
    for (const [part, version] of versions) {
      const entry = this.entry(keyOf(member, part));
      entry.current = union(entry.current, [version]).slice(-MAX_VERSIONS);
      entry.replaced = entry.replaced.filter((other) => other !== version);
    }
  }

  /** The member's board has exactly these versions. */
  settle(member: RecordedMember, versions: Versions): void {
    for (const [part, version] of versions) {
      const entry = this.entry(keyOf(member, part));
      const others = union(entry.replaced, entry.current).filter((other) => other !== version);
      entry.current = [version];
      entry.replaced = others.slice(-MAX_VERSIONS);
    }
  }

  /** The member no longer has a board of its own. */
  forget(member: RecordedMember): void {
    for (const key of this.entries.keys())
      if (key.startsWith(keyOf(member, ''))) this.entries.delete(key);
    this.addresses.delete(`${member.swarm}/${member.id}`);
  }

  /** Where this folder last flashed the member, or else where it would expect a new one. */
  addressOf({ swarm, id }: RecordedMember): string | null {
    const address = this.addresses.get(`${swarm}/${id}`) ?? this.addresses.get(`${swarm}/%id`);
    return address?.replaceAll('%id', id) ?? null;
  }

  /** `typed` may contain `%id`. A board is named after one member, so any other member loses the address. */
  setAddress({ swarm, id }: RecordedMember, typed: string): void {
    const address = typed.replaceAll('%id', id);
    for (const [member, other] of this.addresses)
      if (other === address) this.addresses.delete(member);
    this.addresses.set(`${swarm}/${id}`, address);
    if (typed !== address) this.addresses.set(`${swarm}/%id`, typed);
  }

  text(): string {
    const lines = [...this.entries].map(
      ([key, { current, replaced }]) => `${key} current=${current} replaced=${replaced}\n`,
    );
    for (const [member, address] of this.addresses) lines.push(`${member} ssh=${address}\n`);
    return `${HEADER}\n${lines.sort().join('')}`;
  }

  private entry(key: string): KnownVersions {
    return this.entries.getOrInsert(key, { current: [], replaced: [] });
  }
}

function keyOf({ swarm, id }: RecordedMember, part: string): string {
  return `${swarm}/${id} ${part}`;
}

/** Ends with `later`, and has no duplicates. */
function union(earlier: readonly string[], later: readonly string[]): string[] {
  const all = [...earlier.filter((version) => !later.includes(version)), ...later];
  return [...new Set(all)].filter((version) => version !== '');
}
