/** What the published states of a zone's members say about its membership. */

import { allRobots, type Roster } from '../../src/protocol/index.ts';
import type { MemberStatus, RosterStatus } from '../../src/roles/index.ts';
import type { ReceivedReply } from '../../src/runtime/command-sender.ts';
import type { Received } from '../../src/runtime/received.ts';
import type { Software } from '../../src/runtime/software.ts';
import type { PollingClock } from '../cli/polling.ts';

/** A roster with the name of its history. */
export interface NamedRoster extends RosterStatus, Pick<MemberStatus, 'history'> {}

/** The part of a member's published state that is needed here. */
export interface ShownState
  extends Pick<MemberStatus, 'leader' | 'epoch'>,
    Received<
      Pick<
        MemberStatus,
        'phase' | 'place' | 'parkedBy' | 'standing' | 'member' | 'pendingChange' | 'forked' | 'pads'
      >
    > {
  /** Absent while the roster has never changed. */
  readonly roster?: NamedRoster;
  /** Absent behind a gateway. */
  readonly software?: Received<Pick<Software, 'version'>>;
}

/** Reads a published state, in which the history's name is beside the roster. */
export function shownStateOf(published: object): ShownState {
  const { history, ...state } = published as ShownState & Pick<NamedRoster, 'history'>;
  return state.roster && history ? { ...state, roster: { ...state.roster, history } } : state;
}

/** Whether the robot lacks the hub's mandate. Undefined unless it knows that the pad has `guard: hub`. */
export function needsController({ pads }: ShownState, pad: string): boolean | undefined {
  return Array.isArray(pads) ? pads.find((one) => one?.pad === pad)?.needsController : undefined;
}

/** By id, for the robots that are not known to be offline. */
export type ZoneStates = ReadonlyMap<string, ShownState>;

/** The members that take no part in a change, but may know of one that the running robots missed. */
export interface Witnesses {
  /** The running pad controllers. */
  readonly controllers: ZoneStates;
  /** The last states of offline robots and controllers. They may belong to an earlier swarm. */
  readonly offline: ZoneStates;
}

export const NO_WITNESSES: Witnesses = { controllers: new Map(), offline: new Map() };

/** Robots that return after their removal may have elected one of their own before they knew of it. */
export function leaderOf(states: ZoneStates): string | null {
  const all = [...states.values()].filter(
    ({ leader }) => leader !== null && states.get(leader)?.member !== false,
  );
  return all.toSorted((a, b) => b.epoch - a.epoch)[0]?.leader ?? null;
}

/** The roster that a member reports. `first` is the configured one. */
export function rosterOf(state: ShownState | undefined, first: Roster): NamedRoster {
  const robots = Object.fromEntries(first.robots.map(({ id, rank }) => [id, rank]));
  return state?.roster ?? { version: 0, robots };
}

export function joinEpochOf(roster: RosterStatus | undefined): number {
  return roster?.join?.epoch ?? 0;
}

/**
 * A join outranks any version, because the members of a longer history adopt the joined one. A robot
 * whose line is deleted comes last among equals, because its earlier file has other ranks and pads.
 */
export function newestRoster(states: ZoneStates, first: Roster): NamedRoster {
  const deleted = [...allRobots(first), ...first.pads].filter(({ unlisted }) => unlisted);
  const isDeleted = (id: string): number => Number(deleted.some((member) => member.id === id));
  const [newest] = [...states].sort(
    ([one, { roster: a }], [other, { roster: b }]) =>
      joinEpochOf(b) - joinEpochOf(a) ||
      (b?.version ?? 0) - (a?.version ?? 0) ||
      // A robot with an earlier numbering cannot name every retired pad.
      (b?.retired?.length ?? 0) - (a?.retired?.length ?? 0) ||
      isDeleted(one) - isDeleted(other),
  );
  return rosterOf(newest?.[1], first);
}

export interface ZoneClient {
  /** A simulated zone has its own time. */
  readonly clock?: PollingClock;
  /** The configured roster. */
  readonly roster: Roster;
  /** How long a robot listens for the others before it makes a repair. */
  readonly rollCallMs: number;
  readonly states: ZoneStates;
  readonly witnesses?: Witnesses;
  /** Resolves when a node of a broker cluster has accepted the connection, or all have failed. */
  triedAllNodes?(): Promise<void>;
  /** Sends the command to a robot. Resolves to null if the robot does not answer. */
  ask(id: string, change: string): Promise<ReceivedReply | null>;
}

/** The states of all running robots arrive within this time. */
export const GATHER_MS = 1500;
