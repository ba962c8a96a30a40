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
  {
    name: 'order',
    bounds: { ...FAULTLESS, requests: 4 },
    depth: TO_THE_END,
  },
  {
    name: 'frames',
    bounds: { ...FAULTLESS, losses: 2, duplicates: 1 },
    depth: 13,
  },
  {
    name: 'elections',
    bounds: { ...FAULTLESS, requests: 0, timeOuts: 3, freezes: 2 },
    depth: 12,
  },
  {
    name: 'leases',
    bounds: { ...FAULTLESS, timeOuts: 2, freezes: 1 },
    depth: 13,
  },
  {
    name: 'short-leases',
    bounds: { ...FAULTLESS, requests: 1, duplicates: 1, timeOuts: 2, crashes: 1, leaseMs: 20 },
    depth: 12,
  },
  {
    name: 'crashes',
    bounds: { ...FAULTLESS, requests: 1, crashes: 1, timeOuts: 2, freezes: 1 },
    depth: 9,
  },
  {
    name: 'passive-pad',
    bounds: { ...FAULTLESS, guard: 'robots', losses: 1, timeOuts: 1, freezes: 1 },
    depth: 11,
  },
  {
    name: 'releases',
    bounds: { ...FAULTLESS, releases: 1, timeOuts: 1 },
    depth: 13,
  },
  {
    name: 'two-tokens',
    bounds: { ...FAULTLESS, start: 'two-tokens', requests: 2, losses: 1, timeOuts: 1 },
    depth: 8,
  },
  {
    name: 'docked',
    bounds: { ...FAULTLESS, crashes: 1, timeOuts: 1, leaseMs: 20, dockedLeaseMs: 900 },
    depth: 12,
  },
  {
    name: 'occupied',
    bounds: { ...WITH_LANE, start: 'occupied', requests: 1, crashes: 1, timeOuts: 2 },
    depth: 10,
  },
  {
    name: 'occupied-passive',
    bounds: {
      ...WITH_LANE,
      start: 'occupied',
      guard: 'robots',
      requests: 1,
      losses: 1,
      crashes: 1,
    },
    depth: 9,
  },
  {
    name: 'lane',
    bounds: { ...STALLED, timeOuts: 2 },
    depth: 10,
  },
  {
    name: 'lane-passive',
    bounds: { ...STALLED, guard: 'robots', losses: 1 },
    depth: 9,
  },
  {
    name: 'lane-waits',
    bounds: TURNS,
    depth: 5,
  },
  {
    name: 'lane-passive-waits',
    bounds: { ...TURNS, guard: 'robots' },
    depth: 5,
  },
  {
    name: 'failed-saves',
    bounds: { ...WITH_LANE, robots: 2, failedDisks: 1, crashes: 1, timeOuts: 1 },
    depth: 12,
  },
  {
    name: 'repair',
    bounds: { ...REPAIRED, robots: 3, start: 'unheard', requests: 1, repairs: 2, waits: 1 },
    depth: 5,
  },
  {
    name: 'repair-frames',
    bounds: { ...REPAIRED, repairs: 2, joins: 1, crashes: 1, timeOuts: 1 },
    depth: 8,
  },
  {
    name: 'repair-waits',
    bounds: { ...REPAIRED, repairs: 2, joins: 1, crashes: 1, waits: 2, deliveries: 0 },
    depth: 6,
  },
  {
    name: 'fork-frames',
    bounds: { ...FORKED, crashes: 1, timeOuts: 2 },
    depth: 8,
  },
  {
    name: 'fork-waits',
    bounds: { ...FORKED, crashes: 1, waits: 3, deliveries: 0 },
    depth: 6,
  },
  {
    name: 'fork-of-three',
    bounds: { ...FORKED, robots: 3, waits: 2, deliveries: 0 },
    depth: 5,
  },
  {
    name: 'fork-controller',
    bounds: { ...FORKED, guard: 'controller', losses: 1, timeOuts: 1 },
    depth: 8,
  },
  {
    name: 'fork-controller-waits',
    bounds: { ...FORKED, guard: 'controller', waits: 2, deliveries: 0 },
    depth: 5,
  },
  ...HUB_ROUNDS,
  {
    name: 'everything',
    bounds: DEFAULT_BOUNDS,
    depth: 8,
  },
];
