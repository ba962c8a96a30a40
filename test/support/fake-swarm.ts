/** Views of swarms for tests, the same for the same arguments: calm unless a test says otherwise. */
import type {
  AlarmView,
  MemberView,
  PadView,
  RobotView,
  SwarmView,
  WaitView,
  ZoneView,
} from '../../monitor/view/view.ts';

export const NOW_MS = Date.UTC(2026, 10, 21, 12, 0, 0);

function member(id: string): MemberView {
  return {
    id,
    zone: 'main',
    online: true,
    onlineSinceMs: NOW_MS - 3_600_000,
    heardAtMs: NOW_MS - 1000,
    stale: false,
    looked: false,
    at: null,
    boot: 1,
    standing: 'member',
    leader: 'r3',
    epoch: 7,
    fault: null,
    alarm: null,
    via: null,
    health: {
      sent: 10,
      heard: 20,
      dropped: {},
      retries: 0,
      roundTripMs: 3,
      tokenAgeMs: {},
    },
    clock: null,
  };
}

export function robot(id: string, change: Partial<RobotView> = {}): RobotView {
  return {
    ...member(id),
    phase: 'working',
    phaseSinceMs: NOW_MS - 60_000,
    battery: 80,
    place: 'away',
    charging: null,
    held: false,
    member: true,
    pad: null,
    wait: null,
    waiting: null,
    entries: 2,
    ...change,
  };
}

export function pad(id: string, change: Partial<PadView> = {}): PadView {
  return {
    ...member(id),
    guard: 'controller',
    corridor: false,
    phase: 'free',
    power: false,
    contact: null,
    waking: false,
    service: 'open',
    fence: [7, 12],
    holder: 'r1',
    occupant: null,
    lost: [],
    queue: [],
    entries: 9,
    ...change,
  };
}

interface ViewChange {
  readonly robots?: readonly RobotView[];
  readonly pads?: readonly PadView[];
  readonly zones?: readonly ZoneView[];
  readonly alarms?: readonly AlarmView[];
  readonly broker?: SwarmView['broker'];
}

export function view(change: ViewChange = {}): SwarmView {
  const robots = change.robots ?? [robot('r1'), robot('r2'), robot('r3')];
  const pads = change.pads ?? [pad('p1')];
  const members = robots.length + pads.length;
  const zone: ZoneView = {
    id: 'main',
    leader: 'r3',
    epoch: 7,
    leaderSinceMs: NOW_MS - 600_000,
    online: members,
    members,
  };
  return {
    schemaVersion: 1,
    swarm: 'orchard',
    atMs: NOW_MS,
    broker: change.broker ?? { up: true, sinceMs: NOW_MS - 5000, reason: null },
    zones: byId(change.zones ?? [zone]),
    robots: byId(robots),
    pads: byId(pads),
    alarms: change.alarms ?? [],
    figures: {
      entries: 9,
      entriesInAll: 9,
      waitP50Ms: 4000,
      waitP99Ms: 9000,
      framesPerEntry: 6,
      radioShare: {},
      framesPerSecond: 2,
    },
    hub: {
      version: '0',
      startedAtMs: NOW_MS - 5000,
      messages: 1,
      dropped: {},
      historyBytes: null,
      historySinceMs: null,
    },
  };
}

export function alarm(id: string, change: Partial<AlarmView> = {}): AlarmView {
  return {
    id,
    kind: 'member-silent',
    code: 'member-offline',
    severity: 'warning',
    sinceMs: NOW_MS - 65_000,
    zone: 'main',
    member: id,
    pad: null,
    text: `nothing is heard of ${id}`,
    mend: 'look at its battery and its radio',
    ...change,
  };
}

interface FakeSwarmOptions {
  readonly robots: number;
  readonly pads?: number;
  readonly zones?: number;
  readonly swarm?: string;
  readonly nowMs?: number;
}

/** A busy swarm: robots r1, r2, ... and pads p1, p2, ..., dealt out to the zones in turn. */
export function fakeSwarm(options: FakeSwarmOptions): SwarmView {
  const { swarm = 'orchard', nowMs = Date.now(), zones: zoneCount = 1 } = options;
  const padCount = Math.max(options.pads ?? 1, zoneCount);
  const names = ['east', 'west', 'north', 'south'];
  const zoneIds = Array.from({ length: zoneCount }, (_, i) => names[i] ?? `zone${i + 1}`);
  const robots = byId(
    Array.from({ length: options.robots }, (_, i) =>
      fakeRobot(`r${i + 1}`, zoneIds[i % zoneCount]!, i, nowMs),
    ),
  );
  const robotsIn = (zone: string | null) =>
    Object.values(robots).filter((one) => one.zone === zone);
  const pads = Array.from({ length: padCount }, (_, i) => {
    const zone = zoneIds[i % zoneCount]!;
    // Each pad of a zone has its own: one on it, some that wait.
    const share = robotsIn(zone).filter(
      (_, index) => index % Math.ceil(padCount / zoneCount) === Math.floor(i / zoneCount),
    );
    return fakePad(`p${i + 1}`, zone, i, nowMs, share.slice(0, 5), robots);
  });
  const zones = zoneIds.map((id): ZoneView => {
    const members = robotsIn(id).length + pads.filter(({ zone }) => zone === id).length;
    // The clock of a page goes once a second: an age must not lie where one second changes what the page says.
    const leaderSinceMs = nowMs - 3_620_000;
    return {
      id,
      leader: robotsIn(id).at(-1)?.id ?? null,
      epoch: 7,
      leaderSinceMs,
      online: members,
      members,
    };
  });
  const led = <Member extends MemberView>(one: Member): Member => ({
    ...one,
    leader: zones.find(({ id }) => id === one.zone)!.leader,
  });
  const broker = { up: true, sinceMs: nowMs - 7_200_000, reason: null };
  return {
    ...view({ zones, broker, robots: Object.values(robots).map(led), pads: pads.map(led) }),
    swarm,
    atMs: nowMs,
    figures: {
      entries: 12,
      entriesInAll: 340,
      waitP50Ms: 95_000,
      waitP99Ms: 410_000,
      framesPerEntry: 9.4,
      radioShare: { beat: 0.4, request: 0.2, token: 0.15, hold: 0.25 },
      framesPerSecond: 6.2,
    },
    hub: {
      version: '0.1.0',
      startedAtMs: nowMs - 7_200_000,
      messages: 81_233,
      dropped: {},
      historyBytes: 18_400_000,
      historySinceMs: nowMs - 86_400_000,
    },
  };
}

export function fakeRobot(id: string, zone: string, index: number, nowMs: number): RobotView {
  return robot(id, {
    ...busyMember(zone, nowMs, index),
    phaseSinceMs: nowMs - 60_000 * ((index * 7) % 55) - 4000,
    battery: 36 + ((index * 37) % 60),
    entries: (index * 3) % 11,
  });
}

function busyMember(zone: string, nowMs: number, index: number): Partial<MemberView> {
  return {
    zone,
    onlineSinceMs: nowMs - 5_420_000,
    heardAtMs: nowMs - 400,
    boot: 1 + (index % 3),
    leader: null,
    health: {
      sent: 1200 + index * 17,
      heard: 5300 + index * 29,
      dropped: { echo: 25 + index },
      retries: index % 5,
      roundTripMs: 38 + (index % 9),
      tokenAgeMs: { p1: 41_000 },
    },
    clock: { offsetMs: (index % 7) - 3, driftPpm: 4.2 },
  };
}

/** Puts the first of the robots on the pad, and the others into its queue. */
function fakePad(
  id: string,
  zone: string,
  index: number,
  nowMs: number,
  share: readonly RobotView[],
  robots: Record<string, RobotView>,
): PadView {
  const [on, ...waiting] = share;
  const sinceMs = nowMs - 140_000 - index * 31_000;
  if (on !== undefined) {
    robots[on.id] = {
      ...on,
      phase: 'charging',
      phaseSinceMs: sinceMs,
      battery: 61,
      place: 'docked',
      charging: true,
      pad: id,
    };
  }
  const queue = waiting.map((robot, place): WaitView => {
    const wait: WaitView = {
      robot: robot.id,
      pad: id,
      place: place + 1,
      sinceMs: nowMs - 200_000 + place * 43_000,
      urgency: Math.max(0, 2 - place),
      expectedMs: 180_000 * (place + 1),
    };
    robots[robot.id] = {
      ...robot,
      phase: 'waiting',
      phaseSinceMs: wait.sinceMs,
      battery: 12 + place * 6,
      wait,
    };
    return wait;
  });
  return pad(id, {
    ...busyMember(zone, nowMs, index),
    phase: on === undefined ? 'free' : 'leased',
    power: on !== undefined,
    contact: on !== undefined,
    fence: [7, 12 + index],
    holder: on?.id ?? null,
    occupant: on === undefined ? null : { robot: on.id, sinceMs, fence: [7, 12 + index] },
    queue,
    entries: 120 + index,
  });
}

function byId<One extends { readonly id: string }>(all: readonly One[]): Record<string, One> {
  return Object.fromEntries(all.map((one) => [one.id, one]));
}
