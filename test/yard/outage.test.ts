/** A docked robot stays docked through an outage, an interrupted charge resumes, and the queue keeps its order. */
import { expect, test } from 'vitest';
import { RandomStream } from '../../sim/world/random-stream.ts';
import {
  bodyOf,
  expectToCharge,
  lineUp,
  MINUTE_MS,
  open,
  outage,
  restart,
  stall,
  watchPads,
} from './yard.ts';

test.each([
  { seed: 9, robots: 5, stallMs: 1000, programs: true },
  { seed: 10, robots: 3, stallMs: 8000 },
  { seed: 11, robots: 4, stallMs: 100_000, guard: 'robots' },
] as const)(
  'a charging leader that stalls keeps its pad and its token: %j',
  ({ stallMs, ...options }) => {
    const yard = open(options);
    const leader = yard.swarm.robots.at(-1)!;
    expectToCharge(yard, leader);
    const seen = watchPads(yard);
    const mints = yard.logged('mint').length;
    stall(yard, leader, stallMs);
    yard.run(10 * MINUTE_MS);
    expect([yard.swarm.failure, seen.thrownOff]).toEqual([null, []]);
    expect(yard.logged('mint')).toHaveLength(mints);
  },
);

test.each([
  { seed: 10, robots: 3, who: 'r1' },
  { seed: 11, robots: 7, who: 'r7', sensorless: true },
  { seed: 12, robots: 5, who: 'r2', guard: 'robots' },
] as const)(
  'a charge completes although every member stalls for 1 to 8 s every four minutes: %j',
  ({ who, ...options }) => {
    const yard = open(options);
    const { swarm, schedule, run, host } = yard;
    bodyOf(host(who)).carryAway(30);
    run(MINUTE_MS);
    const seen = watchPads(yard);
    for (const member of swarm.hosts) {
      const random = new RandomStream(options.seed, `stalls ${member.name}`);
      for (
        let atMs = random.between(0, 4) * MINUTE_MS;
        atMs < 70 * MINUTE_MS;
        atMs += random.between(2, 6) * MINUTE_MS
      )
        schedule.after(atMs, () => stall(yard, member, random.between(1000, 8000)));
    }
    run(70 * MINUTE_MS);
    expect([swarm.failure, seen.thrownOff]).toEqual([null, []]);
    expect(bodyOf(host(who)).batteryPercent).toBeGreaterThan(85);
  },
);

test.each([
  { seed: 11, robots: 4, awayMs: 60_000 },
  { seed: 12, robots: 4, awayMs: 90_000, programs: true },
  { seed: 13, robots: 4, awayMs: 150_000, sensorless: true },
  { seed: 14, robots: 5, awayMs: 90_000, guard: 'robots' },
  { seed: 15, robots: 6, awayMs: 90_000, radio: 'hc12' },
  { seed: 16, robots: 4, awayMs: 90_000, radio: 'sik', guard: 'robots' },
  { seed: 17, robots: 4, awayMs: 90_000, corridors: 1, programs: true },
] as const)(
  'the network is down: r1 stays docked, and r3 is still next: %j',
  ({ awayMs, ...options }) => {
    const yard = open(options);
    lineUp(yard, ['r1', 'r3', 'r2']);
    const seen = watchPads(yard);
    outage(yard, awayMs);
    yard.run(62 * MINUTE_MS);
    expect(yard.swarm.failure).toBeNull();
    expect(seen).toEqual({ thrownOff: [], docked: ['r3'] });
  },
);

const LONG_OUTAGES = [
  { seed: 18, robots: 4 },
  { seed: 19, robots: 4, programs: true },
  { seed: 20, robots: 5, guard: 'robots' },
  { seed: 21, robots: 5, radio: 'hc12' },
] as const;

/** Each set of robots in the order of their requests, and both orders in which the members reconnect. */
const CASES = LONG_OUTAGES.flatMap((options) =>
  [
    ['r1', 'r3', 'r2'],
    ['r4', 'r1', 'r2'],
    ['r2', 'r4', 'r3'],
  ].flatMap((line) => [false, true].map((reversed) => ({ ...options, line, reversed }))),
);

/** Shorter than an hour to save time, but long enough that an outage interrupts its first half. */
const CHARGE_MS = 20 * MINUTE_MS;

// The robot stays beyond its lease and gives up the token, so the order may change.
test.each(CASES)(
  'an outage outlasts the docked lease: the charge resumes, and all robots are served: %j',
  ({ line, reversed, ...options }) => {
    const yard = open({ ...options, chargeMs: CHARGE_MS });
    lineUp(yard, line);
    const { hosts } = yard.swarm;
    outage(yard, 6 * MINUTE_MS, reversed ? hosts.toReversed() : hosts);
    yard.run(3 * CHARGE_MS);
    expect(yard.swarm.failure).toBeNull();
    const exits = line.map((name) => yard.logged('exit', name).map(({ event }) => event.reason));
    expect(exits).toEqual([['lease-over', 'done'], ['done'], ['done']]);
  },
);

test.each(CASES)(
  'the network is down when a charge ends: the next robot is still next: %j',
  ({ line, reversed, ...options }) => {
    const yard = open({ ...options, chargeMs: CHARGE_MS });
    lineUp(yard, line);
    while (bodyOf(yard.host(line[0]!)).batteryPercent! < 89) yard.run(10_000);
    const seen = watchPads(yard);
    const { hosts } = yard.swarm;
    outage(yard, 2 * MINUTE_MS, reversed ? hosts.toReversed() : hosts);
    yard.run(2 * MINUTE_MS);
    expect(seen.docked).toEqual([line[1]]);
    yard.run(CHARGE_MS + 2 * MINUTE_MS);
    expect([yard.swarm.failure, seen]).toEqual([null, { docked: line.slice(1), thrownOff: [] }]);
  },
);

test.each(CASES)(
  'the network is down while a robot drives to the pad: it is still first: %j',
  ({ line, reversed, ...options }) => {
    const yard = open({ ...options, chargeMs: CHARGE_MS });
    const seen = watchPads(yard);
    for (const name of line) {
      bodyOf(yard.host(name)).carryAway(34);
      yard.run(4000);
    }
    const { hosts } = yard.swarm;
    outage(yard, 4 * MINUTE_MS, reversed ? hosts.toReversed() : hosts);
    yard.run(2 * CHARGE_MS + 8 * MINUTE_MS);
    expect(yard.swarm.failure).toBeNull();
    // With a long lease the robot arrives before it has to turn round.
    expect([...new Set(seen.docked)]).toEqual(line);
    expect(yard.logged('exit', line[0]).at(-1)!.event.reason).toBe('done');
  },
);

test.each([
  { seed: 13, robots: 3, downMs: 5000 },
  { seed: 14, robots: 5, downMs: 120_000, programs: true, sensorless: true },
  { seed: 15, robots: 3, downMs: 60_000, radio: 'hc12' },
] as const)(
  'the controller restarts during a charge, and the robot stays: %j',
  ({ downMs, ...options }) => {
    const yard = open(options);
    expectToCharge(yard, yard.host('r1'));
    const seen = watchPads(yard);
    restart(yard, yard.host('p1'), downMs);
    yard.run(30_000);
    expect(yard.swarm.givesCharge(0)).toBe(true);
    restart(yard, yard.host('p1'), 5000);
    yard.run(60 * MINUTE_MS);
    expect([yard.swarm.failure, seen]).toEqual([null, { docked: [], thrownOff: [] }]);
    expect(bodyOf(yard.host('r1')).batteryPercent).toBeGreaterThan(85);
  },
);

test('all guards of a pad restart during a charge, and the robot stays', () => {
  const yard = open({ seed: 16, robots: 3, guard: 'robots' });
  expectToCharge(yard, yard.host('r1'));
  const seen = watchPads(yard);
  for (const name of ['r2', 'r3']) yard.host(name).crash('fault', false);
  yard.run(MINUTE_MS);
  for (const name of ['r2', 'r3']) yard.host(name).start();
  yard.run(60 * MINUTE_MS);
  expect([yard.swarm.failure, seen]).toEqual([null, { docked: [], thrownOff: [] }]);
});

test.each(['p1 is off for ten minutes', 'p1 loses its disk', 'p1 has a fault', 'r1 restarts'])(
  'the charge resumes after %s',
  (what) => {
    const yard = open({ seed: 17, robots: 3 });
    const [robot, pad] = [yard.host('r1'), yard.host('p1')];
    expectToCharge(yard, robot);
    if (what === 'r1 restarts') restart(yard, robot, 20_000);
    else if (what === 'p1 has a fault') {
      yard.swarm.setPadFault(pad, 'too hot');
      yard.run(15 * MINUTE_MS);
      yard.swarm.setPadFault(pad, null);
    } else {
      if (what === 'p1 loses its disk') pad.loseDisk();
      restart(yard, pad, what === 'p1 loses its disk' ? 1000 : 10 * MINUTE_MS);
    }
    yard.run(70 * MINUTE_MS);
    expect(yard.swarm.failure).toBeNull();
    // A new disk refuses the robot only for a docked lease, through which it stays.
    const dockings = what === 'p1 loses its disk' ? 1 : 2;
    expect(yard.swarm.outcomes.total).toMatchObject({ dockings, chargesCompleted: 1 });
    expect(bodyOf(robot).batteryPercent).toBeGreaterThan(85);
  },
);

test.each(['r1', 'p1'])('a charge that an operator ends at %s does not resume', (name) => {
  const yard = open({ seed: 18, robots: 3 });
  expectToCharge(yard, yard.host('r1'));
  yard.host(name).command('release');
  yard.run(20 * MINUTE_MS);
  expect(yard.logged('exit').map(({ event }) => event.reason)).toEqual(['released']);
  expect(yard.swarm.outcomes.total.dockings).toBe(1);
});

test.each(['crash', 'freeze'] as const)(
  'the power of a controller that stops (%s) ends within the ordinary lease',
  (how) => {
    const yard = open({ seed: 19, robots: 3 });
    expectToCharge(yard, yard.host('r1'));
    expect(yard.swarm.givesCharge(0)).toBe(true);
    if (how === 'crash') yard.host('p1').crash('fault', false);
    else yard.host('p1').freeze();
    yard.run(yard.swarm.options.timing.leaseMs);
    expect(yard.swarm.givesCharge(0)).toBe(false);
  },
);

test('a pad without a sensor switches off soon after a robot whose EXIT was lost', () => {
  const yard = open({ seed: 20, robots: 3, sensorless: true });
  expectToCharge(yard, yard.host('r1'));
  yard.host('r1').command('release');
  outage(yard, 5000);
  expect(yard.swarm.givesCharge(0)).toBe(true);
  yard.run(10_000);
  expect(yard.swarm.givesCharge(0)).toBe(false);
});

test.each(['controller', 'robots'] as const)(
  'ten robots are quiet while two of them charge, guarded by %s',
  (guard) => {
    const yard = open({ seed: 21, robots: 10, pads: 2, guard });
    lineUp(yard, ['r1', 'r10', 'r3', 'r4', 'r5']);
    const frames = () => [...yard.tally.frames.values()].reduce((sum, count) => sum + count, 0);
    const before = frames();
    yard.run(30 * MINUTE_MS);
    // A BEAT every 1.2 s, and for each pad an ENTER with its answers every 10 s.
    const answers = guard === 'robots' ? 9 : 1;
    // Each of the three queued robots sends WAITING after 16 beats per robot.
    const waiting = 3 / (16 * 10 * 0.3);
    expect((frames() - before) / 1800).toBeCloseTo(1 / 1.2 + (2 * (1 + answers)) / 10 + waiting, 1);
  },
);
