/**
 * Finds the members that have missed an update, for the page and the terminal. A monitor does not
 * have the owner's folder, so the member that was flashed last represents it.
 */
import { CRASHED_CODES, UNREACHED_CODES } from './alarm-traits.ts';
import { compareIds } from './format.ts';
import { cachedPerView, isRemoved } from './members.ts';
import type { MemberView, SoftwareView, SwarmView } from './view.ts';

export interface Outdated {
  readonly part: 'release' | Part;
  /** Completes `r1 runs ...`. */
  readonly runs: string;
  readonly fix: string;
}

const PARTS = ['program', 'settings'] as const;
type Part = (typeof PARTS)[number];
type Described = MemberView & { readonly software: SoftwareView };

const OLDER: Readonly<Record<Part, string>> = {
  program: 'an older program',
  settings: 'older settings',
};

const FAILED_MOVE_CODES: readonly string[] = [...CRASHED_CODES, ...UNREACHED_CODES, 'blocking-pad'];
/** An error casts doubt on a program for this long. */
const SUSPECT_MS = 24 * 3_600_000;

/** By ID. An offline member is judged by its last state. */
export const outdatedMembers = cachedPerView((view: SwarmView): ReadonlyMap<string, Outdated> => {
  const members = [...Object.values(view.robots), ...Object.values(view.pads)].filter(
    (member) => member.software && !isRemoved(member),
  ) as Described[];
  const newest = members.reduce(
    (best, { software: { version } }) => (version && isEarlier(best, version) ? version : best),
    view.hub.version,
  );
  const found = new Map<string, Outdated>();
  const failing = failingProgram(members, view.atMs);
  const add = (member: Described, part: Outdated['part'], runs: string): void => {
    if (!found.has(member.id)) found.set(member.id, { part, runs, fix: fixFor(member, failing) });
  };
  for (const member of members) {
    const { software } = member;
    if (isEarlier(software.version, newest))
      add(member, 'release', `Roost ${software.version} instead of ${newest}`);
  }
  for (const part of PARTS)
    for (const peers of peerGroups(members, part)) {
      const last = newestOf(peers, part);
      for (const member of peers)
        if (member.software[part] !== last.software[part])
          add(member, part, `${OLDER[part]} than ${last.name ?? last.id}`);
    }
  return found;
});

function newestOf(peers: readonly Described[], part: Part): Described {
  return peers.reduce((a, b) => (isNewer(part, b.software, a.software) ? b : a));
}

/** A member that has problems with a program which `roost flash --all` would spread to others. */
function failingProgram(members: readonly Described[], nowMs: number): Described | undefined {
  return [...peerGroups(members, 'program')]
    .flatMap((peers) => {
      const { program } = newestOf(peers, 'program').software;
      const updated = peers.filter(({ software }) => software.program === program);
      return updated.length < peers.length ? updated : [];
    })
    .find((member) => hasFailed(member, nowMs));
}

function hasFailed({ alarms, programError, software }: Described, nowMs: number): boolean {
  if (alarms?.some(({ code }) => FAILED_MOVE_CODES.includes(code))) return true;
  return (programError?.atMs ?? 0) > Math.max(software.programAtMs ?? 0, nowMs - SUSPECT_MS);
}

/** The members that should agree on the part. Releases may have different default settings. */
function peerGroups(members: readonly Described[], part: Part): Iterable<Described[]> {
  const groups = new Map<string, Described[]>();
  for (const member of members) {
    const { zone, software } = member;
    if (software[part] === undefined || software.installedAtMs === undefined) continue;
    const key = `${zone} ${part === 'program' ? software.programGroup : software.version}`;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(member);
  }
  return groups.values();
}

/** An update over MQTT makes a new deployment, but may keep the old program and settings. */
function isNewer(part: Part, a: SoftwareView, b: SoftwareView): boolean {
  const leadMs = (key: `${Part | 'installed'}AtMs`): number => (a[key] ?? 0) - (b[key] ?? 0);
  return (leadMs(`${part}AtMs`) || leadMs('installedAtMs')) > 0;
}

/** A prerelease precedes its release, and build metadata does not count. */
function isEarlier(a: string, b: string): boolean {
  if (a === b) return false;
  const split = (version: string): string[] => version.replace(/\+.*/, '').split(/-(.*)/);
  const [[coreA = '', preA], [coreB = '', preB]] = [split(a), split(b)];
  if (coreA !== coreB) return compareIds(coreA, coreB) < 0;
  return preA !== undefined && (preB === undefined || compareIds(preA, preB) < 0);
}

function fixFor(
  { online, software: { deployment, rolledBack } }: Described,
  failing: Described | undefined,
): string {
  if (rolledBack)
    return `The last update was rolled back (${rolledBack}). Fix the cause, then run "roost flash --all".`;
  if (deployment === undefined)
    return 'Install the new release where the member runs, and restart the member.';
  if (failing)
    return `The newer program has had problems on ${failing.name ?? failing.id}. Make sure that it works there before you update the others.`;
  return `${online ? 'Run' : 'Switch the board on, then run'} "roost flash --all".`;
}
