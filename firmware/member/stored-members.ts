/**
 * Compares a swarm file with the members that state files remember.
 *
 * A member normally takes its numbers from its state (config/zone-numbers.ts). Where the file's
 * order applies instead and moves a member, its peers mistake it for another. Most such files work
 * once every member has been restarted, so they get a warning. A file that puts a pad at the index
 * of an added robot never works, and is refused.
 */

import {
  type Durable,
  type MemberIndex,
  memberIds,
  memberOf,
  padOf,
  type Roster,
} from '../../src/protocol/index.ts';
import {
  isListDoubtful,
  type States,
  storedStates,
  withListedMembers,
} from '../config/stored-numbering.ts';
import { commandFor, shownPath, swarmCommand } from '../platform/command-line.ts';
import { configError } from '../settings/config-error.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { Disk } from '../store/disk.ts';

type Swarm = Pick<SwarmConfig, 'file' | 'roster' | 'anonymous' | 'state' | 'zone'>;

/**
 * Returns a warning if the swarm file contradicts one of the states, and otherwise null. Throws a
 * ConfigError if the swarm cannot work with the file.
 */
export function checkStoredMembers(config: Swarm, states: States): string | null {
  const where = shownPath(config.file);
  let warning: string | null = null;
  for (const [owner, durable] of states) {
    const found = contradictionOf(config, durable, states);
    if (found === null) continue;
    const what = `the swarm file conflicts with the stored state of ${owner}: ${found.what}`;
    if (hasPadAtAddedRobot(config.roster, durable)) throw configError(where, what, found.fix);
    warning ??= `${where}: ${what}; ${found.fix}`;
  }
  return warning;
}

/**
 * The state with the configuration's numbering recorded. A state that contradicts it keeps its
 * list, unless that is doubtful, so that correcting the swarm file or rolling back restores it.
 */
export function withNumbering(
  config: Swarm & Pick<SwarmConfig, 'givenNumbers'>,
  id: string,
  loaded: Durable,
  disk: Disk,
): { readonly durable: Durable; readonly contradiction: string | null } {
  const { roster, anonymous, givenNumbers } = config;
  const isOpen = !anonymous && (loaded.listed ? isListDoubtful(id, loaded) : loaded.boot === 0);
  // A new member has no state to compare with, but others on this machine may have.
  const states = (): States =>
    loaded.listed ? new Map([[id, loaded]]) : storedStates(config, disk);
  const contradiction = isOpen && givenNumbers ? null : checkStoredMembers(config, states());
  const durable =
    contradiction && !isOpen ? loaded : withListedMembers(loaded, roster, givenNumbers);
  return { durable, contradiction };
}

function hasPadAtAddedRobot(roster: Roster, { changes = [] }: Durable): boolean {
  const added = new Set<MemberIndex>();
  for (const { change } of changes) {
    if (change.do === 'add') added.add(change.place);
    if (change.do === 'remove') added.delete(change.place);
  }
  return [...added].some((member) => padOf(roster, member) !== null);
}

/** The ids that a state ties to roster indices, in index order. */
export function knownMembers(durable: Durable, states: States): [MemberIndex, string][] {
  const { listed, changes = [], peers } = durable;
  const known = new Map<MemberIndex, string>();
  for (const [member, { id, added }] of (listed ?? []).entries()) if (!added) known.set(member, id);
  // An older release stored no list, but its peers' disk numbers identify their state files.
  for (const [member, peer] of listed ? [] : Object.entries(peers))
    for (const [id, { disk }] of states) if (disk === peer.disk) known.set(Number(member), id);
  for (const { change } of changes) if (change.do === 'add') known.set(change.place, change.id);
  return [...known].sort(([one], [other]) => one - other);
}

interface Contradiction {
  readonly what: string;
  readonly fix: string;
}

function contradictionOf(config: Swarm, durable: Durable, states: States): Contradiction | null {
  const { roster } = config;
  const ids = memberIds(roster);
  const known = knownMembers(durable, states);
  // A member may keep a file from before a robot was added.
  const isBeyondFile = (member: MemberIndex, id: string) =>
    member >= ids.length && !ids.includes(id) && durable.listed?.[member]?.id !== id;
  const moved = known.find(([member, id]) => ids[member] !== id && !isBeyondFile(member, id));
  if (moved === undefined) return null;
  const [member, id] = moved;
  if (config.anonymous)
    return {
      what: 'the number of robots or the list of pads has changed',
      fix: 'restore them, or start a new swarm (docs/run/fleet.md)',
    };
  const index = memberOf(roster, id);
  if (index === null)
    return {
      what: `${id} is missing`,
      fix: `restore the line for ${id} in its original position, or apply the edit with ${swarmCommand('flash', '--all')} or ${swarmCommand('up')}`,
    };
  const what = `${id} is member ${member + 1} of the swarm, but member ${index + 1} in the file`;
  return { what, fix: fixFor(roster, moved, known, durable) };
}

/** Names the edit that most likely moved a member away from its index. */
function fixFor(
  roster: Roster,
  [member, id]: readonly [MemberIndex, string],
  known: readonly (readonly [MemberIndex, string])[],
  { listed }: Durable,
): string {
  const knownIds = known.map(([, each]) => each);
  const isNew = (each: string) => !knownIds.includes(each);
  const wasAdded = roster.robots.find((robot) =>
    listed?.some((each) => each.added && each.id === robot.id),
  );
  if (wasAdded && !isNew(wasAdded.id)) return `restore added: true on the line for ${wasAdded.id}`;
  const intruder = memberIds(roster)[member];
  const pad = padOf(roster, member);
  if (intruder !== undefined && isNew(intruder) && pad === null)
    return `move ${intruder} to the end of the robots list, set added: true on its line, start it, then run: ${commandFor('member add', intruder)}`;
  if (intruder !== undefined && isNew(intruder) && (listed || pad !== 0))
    return (
      `remove the line for ${intruder}, then run: ${commandFor('member add', intruder, '--pad')}` +
      (listed
        ? ''
        : `. If ${intruder} is not new, set added: true on every robot that was added later`)
    );
  return listed
    ? `restore the order of the lines and their added and addedAfter settings: the members joined in the order ${knownIds.join(', ')}`
    : `restore the order of the lines up to ${id}, and set added: true on every robot that was added later`;
}
