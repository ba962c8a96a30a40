/** Decides whether a change must be forced, and on what condition (docs/protocol.md, "Repair"). */
import { majority, type Roster } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { newestRoster, type ZoneStates } from './zone-states.ts';

export interface Repair {
  /** The robot that makes the change; null until all running robots have the newest roster. */
  readonly by: string | null;
  readonly order: MemberOrder;
  /** The members that do not run. */
  readonly absent: readonly string[];
  /** What the owner must confirm; null if the repair is safe in any case. */
  readonly condition: string | null;
}

/** Null if enough robots can vote on the change. */
export function repairFor(order: MemberOrder, states: ZoneStates, first: Roster): Repair | null {
  const { how, id } = order;
  const { version, robots } = newestRoster(states, first);
  const members = Object.keys(robots);
  const absent = members.filter((robot) => !states.has(robot));
  const blank = members.filter((robot) => (states.get(robot)?.standing ?? 'member') !== 'member');
  const voters = members.filter((robot) => !absent.includes(robot) && !blank.includes(robot));
  const isMajority = (of: readonly string[]): boolean =>
    voters.filter((robot) => of.includes(robot)).length >= majority(of.length);
  const remaining = members.filter((robot) => how !== 'remove' || robot !== id);
  const pendingOf = (robot: string): number => states.get(robot)!.pendingChange ?? 0;
  const running = [...states.keys()].filter((robot) => robot === id || members.includes(robot));
  if (running.length === 0 || remaining.length === 0) return null;
  // A pending change comes first. It may add a robot that is off by now, or remove a voter.
  const mayBeStuck =
    voters.some((robot) => pendingOf(robot) > 0) && voters.length < majority(members.length + 1);
  if (isMajority(members) && isMajority(remaining) && !mayBeStuck) return null;
  if (how === 'replace' && voters.includes(id) && !mayBeStuck) return null;

  const isCurrent = running.every((robot) => (states.get(robot)!.roster?.version ?? 0) === version);
  // A robot refuses to remove another one that it hears, so a running robot removes itself.
  const isLeaving = (robot: string): boolean => how === 'remove' && robot === id;
  const [by] = running.sort(
    (a, b) =>
      pendingOf(b) - pendingOf(a) ||
      Number(isLeaving(b)) - Number(isLeaving(a)) ||
      Number(voters.includes(b)) - Number(voters.includes(a)) ||
      (a < b ? -1 : 1),
  );
  const hasPassivePad = first.pads.some(({ guard }) => guard === 'robots');
  const mayFormMajority = members.length - voters.length >= majority(members.length);
  const conditions: string[] = [];
  if (absent.some((robot) => robot !== id || mayFormMajority))
    conditions.push(`${absent.join(', ')} must be switched off, not just out of range`);
  if (hasPassivePad && mayFormMajority) {
    const old = [...absent, ...blank.map((robot) => `the old SD card of ${robot}`)];
    conditions.push(
      `you must never run ${majority(members.length)} of these together, or two robots could drive onto one pad: ${old.join(', ')}`,
    );
  }
  return {
    by: isCurrent ? by! : null,
    order: { ...order, repairs: version },
    absent,
    condition: conditions.join(', and ') || null,
  };
}
