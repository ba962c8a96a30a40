/**
 * Decides whether two histories belong to different sides of a split swarm, each of which may have
 * its own majority (docs/protocol.md, "Forks").
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type History,
  isRepaired,
  majority,
  robotMembers,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { Host } from './host.ts';

/** The number of changes with which both histories begin. */
export function sharedLength(one: History, other: History): number {
  const at = one.findIndex(({ change }, index) => !isDeepStrictEqual(change, other[index]?.change));
  return at < 0 ? one.length : at;
}

export function beginsWith(history: History, start: History): boolean {
  return sharedLength(start, history) === start.length;
}

export function conflicts(one: History, other: History): boolean {
  return !beginsWith(one, other) && !beginsWith(other, one);
}

interface Repair {
  /** Ends with the forced change. */
  readonly history: History;
  /** Robots that lacked it have run as a majority of their own roster. */
  hasRivals: boolean;
}

export class Sides {
  private readonly repairs: Repair[] = [];
  private readonly hosts: readonly Host[];

  constructor(hosts: readonly Host[]) {
    this.hosts = hosts;
  }

  /** The number of forced changes on all sides. */
  get repairCount(): number {
    return this.repairs.length;
  }

  /** Call when a member starts, and when its history changes. */
  note({ history }: Host): void {
    for (const [index, { forced }] of history.entries()) {
      if (!forced) continue;
      const start = history.slice(0, index + 1);
      const isKnown = (known: Repair): boolean =>
        known.history.length === start.length && beginsWith(known.history, start);
      if (!this.repairs.some(isKnown)) this.repairs.push({ history: start, hasRivals: false });
    }
    this.findRivals();
  }

  areApart(one: History, other: History): boolean {
    if (this.repairs.length === 0 || one === other) return false;
    const shared = sharedLength(one, other);
    if (conflicts(one, other)) return [one, other].some((each) => isRepaired(each.slice(shared)));
    this.findRivals();
    const longer = one.length > shared ? one : other;
    return this.repairs.some(
      ({ history, hasRivals }) =>
        hasRivals && history.length > shared && beginsWith(longer, history),
    );
  }

  private findRivals(): void {
    for (const repair of this.repairs.filter(({ hasRivals }) => !hasRivals)) {
      const unaware = this.hosts.filter(
        ({ alive, history, standing }) =>
          alive && standing === 'member' && !beginsWith(history, repair.history),
      );
      repair.hasRivals = unaware.some(({ config, history }) => {
        const voters = robotMembers(rosterAfter(config.roster, history));
        const running = unaware.filter(({ index }) => voters.includes(index));
        return running.length >= majority(voters.length);
      });
    }
  }
}
