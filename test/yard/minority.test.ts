/** A pad with a controller serves the robots that it hears, however few are switched on. */
import { expect, test } from 'vitest';
import {
  bodyOf,
  connect,
  expectToCharge,
  lineUp,
  MINUTE_MS,
  open,
  visit,
  watchPads,
  type Yard,
} from './yard.ts';

function switchOff(yard: Yard, names: readonly string[], orderly = false): void {
  for (const robot of names.map(yard.host)) {
    if (orderly) robot.stop('weekend');
    else robot.crash('fault', false);
    yard.run(20_000);
    robot.dead = true;
  }
}

function expectAllToCharge(yard: Yard, robots = yard.swarm.robots): void {
  for (const robot of robots.filter(({ alive }) => alive)) {
    expectToCharge(yard, robot);
    robot.command('hold');
    robot.command('release');
  }
}

test.each([
  { seed: 1, robots: 6, off: ['r3', 'r4', 'r5', 'r6'], orderly: false },
  { seed: 1, robots: 6, off: ['r3', 'r4', 'r5', 'r6'], orderly: true },
  { seed: 2, robots: 2, off: ['r2'], orderly: false, programs: true },
  { seed: 3, robots: 4, off: ['r1', 'r2'], orderly: false, radio: 'wifi' },
  { seed: 4, robots: 5, off: ['r2', 'r5', 'r1'], orderly: false, radio: 'hc12' },
  { seed: 5, robots: 5, off: ['r4', 'r5', 'r3'], orderly: true, radio: 'lora-sf7', pads: 2 },
  { seed: 6, robots: 7, off: ['r7', 'r1', 'r3', 'r4', 'r6'], orderly: false, radio: 'xbee' },
  {
    seed: 7,
    robots: 5,
    off: ['r5', 'r4', 'r3'],
    orderly: false,
    corridors: 2,
    pads: 2,
    programs: true,
  },
  { seed: 8, robots: 5, off: ['r3', 'r2', 'r1'], orderly: false, visitors: 2 },
  { seed: 9, robots: 7, off: ['r1', 'r2', 'r3'], orderly: false, anonymous: true },
] as const)('weekend: %j', ({ off, orderly, ...options }) => {
  const yard = open(options);
  visit(yard, yard.host(off[0]));
  switchOff(yard, off, orderly);
  expectAllToCharge(yard);
});

test('a robot that was added later is served without a majority, and one that was removed is not', () => {
  const yard = open({ seed: 10, robots: 5, late: 1 });
  const { swarm, run, host } = yard;
  for (const order of [
    { how: 'add', id: 'r5', place: host('r5').index, rank: 5 },
    { how: 'remove', id: 'r1' },
  ] as const) {
    for (const robot of swarm.robots) robot.command('member', undefined, order);
    run(MINUTE_MS);
  }
  expect(swarm.members.version).toBe(2);
  visit(yard, host('r2'));
  switchOff(yard, ['r2', 'r3', 'r4']);
  const seen = watchPads(yard);
  bodyOf(host('r1')).carryAway(30);
  run(MINUTE_MS);
  expectToCharge(yard, host('r5'));
  expect(seen.docked).toEqual(['r5']);
});

test.each([
  { seed: 2, robots: 5, on: ['r1'] },
  { seed: 3, robots: 6, on: ['r1', 'r2', 'r6'] },
  { seed: 4, robots: 9, on: ['r9'], radio: 'sik' },
  { seed: 5, robots: 4, on: ['r2'], radio: 'hc12', sensorless: true },
] as const)(
  'a minority charges after a power cut, undisturbed by robots that start later: %j',
  ({ on, ...options }) => {
    const yard = open(options);
    const { swarm, run, host } = yard;
    visit(yard, host('r1'));
    for (const member of swarm.hosts) member.crash('fault', false);
    run(MINUTE_MS);
    for (const member of swarm.hosts)
      if (!member.isRobot || on.some((name) => name === member.name)) member.start();
    expectToCharge(yard, host(on[0]));
    const seen = watchPads(yard);
    for (const robot of swarm.robots) robot.start();
    run(10 * MINUTE_MS);
    expect(seen.thrownOff).toEqual([]);
    host(on[0]).command('release');
    expectToCharge(yard, host('r3'));
  },
);

test.each([
  { seed: 4, robots: 3, absent: ['r2', 'r3'] },
  { seed: 5, robots: 3, absent: ['r1', 'r2'], programs: true },
  { seed: 6, robots: 6, absent: ['r1', 'r3', 'r5', 'r6'], radio: 'hc12' },
  { seed: 7, robots: 3, absent: ['r2', 'r3'], corridors: 1, programs: true },
] as const)('first start, with most robots not built yet: %j', ({ absent, ...options }) => {
  expectAllToCharge(open(options, absent));
});

test.each([1, 2])('a robot with a new card charges in a swarm of %i', (robots) => {
  const yard = open({ seed: 5, robots });
  const robot = yard.host('r1');
  visit(yard, robot);
  robot.loseDisk();
  robot.start();
  expectToCharge(yard, robot);
});

test('a pad with a new card serves a minority', () => {
  const yard = open({ seed: 6, robots: 5 });
  visit(yard, yard.host('r1'));
  switchOff(yard, ['r3', 'r4', 'r5']);
  yard.host('p1').loseDisk();
  yard.host('p1').start();
  expectAllToCharge(yard);
});

test('a pad with a new card replaces an old token within its timeout, without a leader', () => {
  const yard = open({ seed: 6, robots: 5, programs: true });
  visit(yard, yard.host('r1'));
  switchOff(yard, ['r3', 'r4', 'r5']);
  yard.host('p1').loseDisk();
  yard.host('p1').start();
  yard.run(4 * MINUTE_MS);
  const entries = yard.logged('enter', 'r1').length;
  yard.host('r1').command('charge');
  // The bound of docs/protocol.md, "Recovery (L3)". The holder would yield only after a minute.
  yard.run(6700);
  expect(yard.logged('enter', 'r1')).toHaveLength(entries + 1);
});

test('most robots ran flat while the pad had no mains: the others charge when it is back', () => {
  const yard = open({ seed: 6, robots: 5 });
  const { run, host } = yard;
  host('p1').crash('fault', false);
  for (const robot of ['r2', 'r5', 'r4'].map(host)) {
    bodyOf(robot).carryAway(2);
    run(2 * MINUTE_MS);
    bodyOf(robot).carryAway(0);
    robot.dead = true;
  }
  host('p1').start();
  expectAllToCharge(yard);
});

test.each(['p1', 'p2'])('a robot that is alone finds the other pad when %s is off', (pad) => {
  const yard = open({ seed: 7, robots: 3, pads: 2 });
  switchOff(yard, ['r2', 'r3', pad]);
  expectToCharge(yard, yard.host('r1'));
});

test('a minority is served in the order in which it asked', () => {
  const yard = open({ seed: 8, robots: 7 });
  visit(yard, yard.host('r7'));
  switchOff(yard, ['r4', 'r5', 'r6', 'r7']);
  const seen = watchPads(yard);
  lineUp(yard, ['r2', 'r3', 'r1']);
  yard.run(130 * MINUTE_MS);
  expect(seen).toEqual({ docked: ['r2', 'r3', 'r1'], thrownOff: [] });
  expect(yard.logged('mint', 'p1')).toHaveLength(1);
});

test('a robot that only the pad hears gets a turn although the others keep the pad busy', () => {
  const yard = open({ seed: 9, robots: 5 });
  const { swarm, host } = yard;
  const hidden = host('r1').station;
  for (const { station } of swarm.robots) {
    swarm.air.setLink(hidden, station, false);
    swarm.air.setLink(station, hidden, false);
  }
  const seen = watchPads(yard);
  lineUp(yard, ['r2', 'r1', 'r3', 'r4']);
  yard.run(200 * MINUTE_MS);
  expect(swarm.failure).toBeNull();
  expect(seen).toEqual({ docked: ['r2', 'r1', 'r3', 'r4'], thrownOff: [] });
});

test('a majority out of range mints a token of its own, and the docked robot stays when it returns', () => {
  const yard = open({ seed: 10, robots: 5 });
  const { swarm, run, host } = yard;
  const home = ['p1', 'r1'].map(host);
  for (const from of swarm.hosts)
    for (const to of swarm.hosts)
      swarm.air.setLink(from.station, to.station, home.includes(from) === home.includes(to));
  const seen = watchPads(yard);
  lineUp(yard, ['r1', 'r2']);
  host('r5').crash('fault', false);
  run(5 * MINUTE_MS);
  connect(yard, swarm.hosts);
  run(62 * MINUTE_MS);
  expect(swarm.failure).toBeNull();
  expect(seen).toEqual({ docked: ['r1', 'r2'], thrownOff: [] });
});

test('the controller issues no token while the normal path works', () => {
  const yard = open({ seed: 11, robots: 5, radio: 'wifi' });
  lineUp(yard, ['r1', 'r2', 'r3']);
  yard.run(120 * MINUTE_MS);
  expect(yard.logged('enter')).toHaveLength(3);
  expect(yard.logged('mint', 'p1')).toEqual([]);
});
