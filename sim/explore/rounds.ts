/**
 * The default rounds of the search: each kind of fault alone and deep, then all of them together
 * and shallower. Every round here runs to completion.
 */
import { type Bounds, DEFAULT_BOUNDS } from './bounds.ts';

export interface Round {
  readonly name: string;
  readonly bounds: Bounds;
  /** The longest path, in steps. */
  readonly depth: number;
}

const FAULTLESS: Bounds = {
  ...DEFAULT_BOUNDS,
  losses: 0,
  duplicates: 0,
  crashes: 0,
  timeOuts: 0,
  freezes: 0,
};

const WITH_LANE: Bounds = { ...FAULTLESS, hasLane: true, leaseMs: 20, dockedLeaseMs: 900 };

const STALLED: Bounds = { ...WITH_LANE, start: 'stalled', requests: 1, crashes: 1 };
/** Whole turns, in which a wait outlasts a lease and the replacement of the token. */
const TURNS: Bounds = {
  ...WITH_LANE,
  leaseMs: 2410,
  dockedLeaseMs: 9000,
  crashes: 1,
  waits: 2,
  deliveries: 0,
};

/** The docked lease outlasts an election, so that only a quarantine keeps a robot from the pad. */
const REPAIRED: Bounds = { ...FAULTLESS, robots: 2, guard: 'robots', dockedLeaseMs: 9000 };
const FORKED: Bounds = { ...REPAIRED, start: 'forked', joins: 1 };

const HUB: Bounds = { ...FAULTLESS, guard: 'hub' };
/** A docked lease outlasts an election and the hub's own token. Frames move only in a wait. */
const HUB_WAITS: Bounds = { ...HUB, robots: 2, dockedLeaseMs: 9000, waits: 2, deliveries: 0 };
const WITHOUT_HUB: Bounds = { ...HUB_WAITS, start: 'without-hub', requests: 1 };
const WITH_HUB: Bounds = { ...WITHOUT_HUB, start: 'with-hub' };
const REMOVED: Bounds = { ...WITHOUT_HUB, robots: 3, start: 'removed' };
const LANE = { hasLane: true } as const;

/** Deep enough for anything without time-outs: the search ends by itself. */
const TO_THE_END = 100;

function round(name: string, depth: number, bounds: Bounds): Round {
  return { name, bounds, depth };
}

const HUB_ROUNDS: readonly Round[] = [
  round('hub-order', TO_THE_END, { ...HUB, robots: 2, requests: 4 }),
  round('hub-frames', 9, { ...HUB, losses: 1, timeOuts: 1, freezes: 1 }),
  round('hub-short-leases', 9, {
    ...HUB,
    robots: 2,
    losses: 1,
    crashes: 1,
    timeOuts: 2,
    leaseMs: 20,
  }),
  round('hub-two-tokens', 8, { ...HUB, start: 'two-tokens', losses: 1, timeOuts: 1 }),
  round('hub-waits', 5, { ...HUB_WAITS, robots: 3, crashes: 1 }),
  round('hub-lane', 6, { ...HUB_WAITS, ...LANE, crashes: 1 }),
  round('hub-restarts', 6, { ...WITHOUT_HUB, ...LANE, crashes: 2 }),
  round('hub-lane-frames', 9, {
    ...WITH_LANE,
    guard: 'hub',
    robots: 2,
    start: 'stalled',
    requests: 1,
    losses: 1,
    crashes: 1,
    timeOuts: 1,
  }),
  round('hub-new-disks', 5, { ...WITHOUT_HUB, newDisks: 2, changes: 1 }),
  round('hub-new-disks-of-three', 4, { ...WITH_HUB, robots: 3, newDisks: 2 }),
  round('hub-lane-new-disks', 5, { ...WITH_HUB, ...LANE, newDisks: 2 }),
  round('hub-add', 5, { ...REMOVED, start: 'added', crashes: 1 }),
  round('hub-add-by-force', 4, { ...REMOVED, repairs: 1 }),
  round('hub-remove', 5, { ...WITH_HUB, ...LANE, robots: 3, changes: 2 }),
  round('hub-repairs', 5, { ...WITH_HUB, repairs: 2 }),
  round('hub-adopt', 6, { ...WITH_HUB, ...LANE, start: 'adopting', otherGuards: 3 }),
  round('hub-return', 5, { ...WITHOUT_HUB, ...LANE, otherGuards: 3 }),
  round('hub-holds', 12, { ...HUB, robots: 2, requests: 1, losses: 1, holds: 3 }),
  round('hub-hold-waits', 6, { ...HUB_WAITS, requests: 1, holds: 2, crashes: 1, otherGuards: 1 }),
];

export const ROUNDS: readonly Round[] = [
  round('order', TO_THE_END, { ...FAULTLESS, requests: 4 }),
  round('frames', 13, { ...FAULTLESS, losses: 2, duplicates: 1 }),
  round('elections', 12, { ...FAULTLESS, requests: 0, timeOuts: 3, freezes: 2 }),
  round('leases', 13, { ...FAULTLESS, timeOuts: 2, freezes: 1 }),
  round('short-leases', 12, {
    ...FAULTLESS,
    requests: 1,
    duplicates: 1,
    timeOuts: 2,
    crashes: 1,
    leaseMs: 20,
  }),
  round('crashes', 9, { ...FAULTLESS, requests: 1, crashes: 1, timeOuts: 2, freezes: 1 }),
  round('passive-pad', 11, { ...FAULTLESS, guard: 'robots', losses: 1, timeOuts: 1, freezes: 1 }),
  round('releases', 13, { ...FAULTLESS, releases: 1, timeOuts: 1 }),
  round('two-tokens', 8, {
    ...FAULTLESS,
    start: 'two-tokens',
    requests: 2,
    losses: 1,
    timeOuts: 1,
  }),
  round('docked', 12, { ...FAULTLESS, crashes: 1, timeOuts: 1, leaseMs: 20, dockedLeaseMs: 900 }),
  round('occupied', 10, { ...WITH_LANE, start: 'occupied', requests: 1, crashes: 1, timeOuts: 2 }),
  round('occupied-passive', 9, {
    ...WITH_LANE,
    start: 'occupied',
    guard: 'robots',
    requests: 1,
    losses: 1,
    crashes: 1,
  }),
  round('lane', 10, { ...STALLED, timeOuts: 2 }),
  round('lane-passive', 9, { ...STALLED, guard: 'robots', losses: 1 }),
  round('lane-waits', 5, TURNS),
  round('lane-passive-waits', 5, { ...TURNS, guard: 'robots' }),
  round('failed-saves', 12, { ...WITH_LANE, robots: 2, failedDisks: 1, crashes: 1, timeOuts: 1 }),
  round('repair', 5, {
    ...REPAIRED,
    robots: 3,
    start: 'unheard',
    requests: 1,
    repairs: 2,
    waits: 1,
  }),
  round('repair-frames', 8, { ...REPAIRED, repairs: 2, joins: 1, crashes: 1, timeOuts: 1 }),
  round('repair-waits', 6, {
    ...REPAIRED,
    repairs: 2,
    joins: 1,
    crashes: 1,
    waits: 2,
    deliveries: 0,
  }),
  round('fork-frames', 8, { ...FORKED, crashes: 1, timeOuts: 2 }),
  round('fork-waits', 6, { ...FORKED, crashes: 1, waits: 3, deliveries: 0 }),
  round('fork-of-three', 5, { ...FORKED, robots: 3, waits: 2, deliveries: 0 }),
  round('fork-controller', 8, { ...FORKED, guard: 'controller', losses: 1, timeOuts: 1 }),
  round('fork-controller-waits', 5, { ...FORKED, guard: 'controller', waits: 2, deliveries: 0 }),
  ...HUB_ROUNDS,
  round('everything', 8, DEFAULT_BOUNDS),
];
