/** The hardware of "First charge" at real speed, judged by where the bodies really are. */
import { describe, expect, test } from 'vitest';
import { ClearFloor } from '../../sim/checks/clear-floor.ts';
import { Stays } from '../../sim/checks/stays.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, GUARDS, makeLab, phaseOf } from './lab.ts';

const MINUTE_MS = 60_000;

function makeFloor(options: Parameters<typeof makeLab>[0]) {
  const lab = makeLab({
    timing: WIFI_TIMING,
    padRelays: false,
    minimalPrograms: true,
    ...options,
  });
  const { swarm } = lab;
  return {
    ...lab,
    /** Sends r2 to charge, and returns the robots that are on a pad afterward. */
    sendNext(forMs = EXPIRY_MS + DRIVE_MS): string[] {
      lab.r2.command('charge');
      lab.run(forMs);
      expect(swarm.outcomes.total.sentToOccupiedPad).toBe(0);
      return swarm.robots.filter(({ body }) => body!.onPad !== null).map(({ name }) => name);
    },
  };
}

const levelOf = (robot: Host) => robotBodyOf(robot)!.batteryPercent!;

sampled(describe).each(GUARDS)('with the guard %s', (guard) => {
  test('a robot that is put on the pad and switched off keeps it closed through a power cut', () => {
    const { swarm, r1, run, reboot, sendNext, carryAway, declareMoved, alarms } = makeFloor({
      guard,
    });
    robotBodyOf(r1)!.setDefects({ driveFault: true });
    robotBodyOf(r1)!.putOnPad(0);
    run(5000);
    r1.crash('switched off', false);
    reboot(...swarm.processes.filter((host) => host !== r1));
    expect(sendNext()).toEqual(['r1']);
    expect(alarms()).toMatchObject([{ code: 'robot-left-on-pad', robot: 'r1' }]);
    carryAway(r1);
    declareMoved(r1);
    expect(sendNext(DRIVE_MS)).toEqual(['r2']);
  });

  function withHeldRobot() {
    const floor = makeFloor({ guard });
    floor.dock(floor.r1);
    floor.r1.command('hold');
    floor.reboot(floor.r1);
    return floor;
  }

  test('a held robot that forgot its place keeps the pad closed until it is declared moved', () => {
    const { r1, sendNext, carryAway, declareMoved, moves, alarms } = withHeldRobot();
    expect(sendNext(2 * EXPIRY_MS)).toEqual(['r1']);
    expect(alarms().map(({ code }) => code)).toContain('held-on-pad');
    carryAway(r1);
    declareMoved(r1);
    expect(sendNext(DRIVE_MS)).toEqual(['r2']);
    expect([moves, alarms()]).toEqual([['r2 approach'], []]);
  });

  test.each(['hold', 'fault'])('a robot with a %s on the workbench blocks no pad', (cause) => {
    const floor = makeFloor({ guard });
    const { r1, run } = floor;
    floor.dock(r1);
    if (cause === 'hold') r1.command('hold');
    else robotBodyOf(r1)!.setDefects({ driveFault: true });
    run(1000);
    r1.crash('switched off', false);
    floor.carryAway(r1);
    run(EXPIRY_MS);
    floor.declareMoved(r1);
    r1.start();
    run(5000);
    expect(floor.sendNext(DRIVE_MS)).toEqual(['r2']);
    expect(floor.moves).toEqual(['r2 approach']);
  });

  test.each(['failed', 'new'])(
    'a robot that reboots on the pad with a %s card leaves first',
    (card) => {
      const { r1, dock, sendNext, moves } = makeFloor({ guard });
      const repair = card === 'failed' ? r1.disk.fail('full') : () => r1.loseDisk();
      dock(r1);
      r1.crash('fault', false);
      repair();
      r1.start();
      expect(sendNext()).toEqual(['r2']);
      expect(moves).toEqual(['r1 leave', 'r2 approach']);
    },
  );

  test('a robot stays docked through a slow update', () => {
    const { r1, dock, sendNext } = makeFloor({ guard });
    dock(r1);
    r1.stop('update', true);
    expect(sendNext()).toEqual(['r1']);
  });

  test('a robot that loses its link stays docked', () => {
    const { r1, dock, cutOff, sendNext } = makeFloor({ guard });
    dock(r1);
    cutOff(r1);
    expect(sendNext()).toEqual(['r1']);
  });

  test.each(['new', 'restored'])(
    'a robot whose %s card repeats a boot number leaves before the pad forgets it',
    (card) => {
      const { swarm, r1, dock, run, reboot, sendNext, moves } = makeFloor({ guard });
      r1.disk.backUp();
      reboot(r1);
      dock(r1);
      r1.crash('switched off', false);
      reboot(...swarm.processes.filter((host) => host !== r1));
      run(EXPIRY_MS);
      r1.loseDisk();
      if (card === 'restored') r1.disk.restore();
      r1.start();
      expect(sendNext()).toEqual(['r2']);
      expect(moves).toEqual(['r1 leave', 'r2 approach']);
    },
  );

  test('a robot that is removed during its charge frees the pad before it shuts down', () => {
    const { r1, r3, dock, run, sendNext, raised } = makeFloor({ guard });
    dock(r1);
    r3.command('member', undefined, { how: 'remove', id: 'r1' });
    run(10_000);
    r1.crash('switched off', false);
    expect(sendNext()).toEqual(['r2']);
    expect(raised).not.toContain('robot-left-on-pad');
  });

  test('a robot without a link finishes its charge, and frees the pad when the link returns', () => {
    const { swarm, r1, dock, run, cutOff, sendNext } = makeFloor({ guard });
    dock(r1);
    const restore = cutOff(r1);
    for (let minute = 0; minute < 30 && r1.body!.onPad !== null; minute += 1) run(MINUTE_MS);
    expect(levelOf(r1)).toBeGreaterThanOrEqual(88);
    expect(swarm.outcomes.total).toMatchObject({ dockings: 1, chargesCompleted: 1 });
    restore();
    expect(sendNext(2 * DRIVE_MS)).toEqual(['r2']);
  });

  test('a robot whose link returns gets a new lease without moving, although another waits', () => {
    const { r1, dock, run, cutOff, sendNext, moves, alarms, release } = makeFloor({ guard });
    dock(r1);
    const restore = cutOff(r1);
    sendNext();
    restore();
    run(MINUTE_MS);
    expect([phaseOf(r1), moves, alarms()]).toEqual(['charging', [], []]);
    release();
    expect(sendNext(2 * DRIVE_MS)).toEqual(['r2']);
  });

  test('a robot leaves a pad that was put on hold during its outage', () => {
    const { swarm, r1, dock, run, cutOff, moves } = makeFloor({ guard });
    dock(r1);
    const restore = cutOff(r1);
    run(EXPIRY_MS);
    for (const host of swarm.processes) host.command('hold', 0);
    run(1000);
    restore();
    run(MINUTE_MS);
    expect(moves).toEqual(['r1 leave']);
  });

  test.each([0, 4])(
    'a robot that is carried away during an update after %i min of charging gives the pad up',
    (minutes) => {
      const { r1, dock, run, carryAway, sendNext } = makeFloor({ guard });
      dock(r1);
      run(minutes * MINUTE_MS);
      r1.stop('update', true);
      run(5000);
      carryAway(r1);
      r1.start();
      expect(sendNext(2 * DRIVE_MS)).toEqual(['r2']);
    },
  );

  test('after a power cut, a waiting robot reports only that the pad is blocked', () => {
    const { swarm, r1, r3, dock, run, reboot } = makeFloor({ guard });
    dock(r1);
    r1.crash('switched off', false);
    reboot(...swarm.processes.filter((host) => host !== r1));
    const reasons = new Set();
    swarm.observers.push({
      onEvent: (_, event) => event.event === 'waiting' && reasons.add(event.reason),
    });
    r3.command('charge');
    run(2 * EXPIRY_MS);
    expect([...reasons]).toEqual(['pad-blocked']);
  });
});

test('a controller with a new card learns from the other robots who is on its pad', () => {
  const { swarm, r1, dock, cutOff, sendNext } = makeFloor({});
  dock(r1);
  cutOff(r1);
  swarm.padControllers[0]!.loseDisk();
  swarm.padControllers[0]!.start();
  expect(sendNext()).toEqual(['r1']);
});

test.each(['docked', 'was put there'])(
  'robots that started later tell a new card of a switched-off robot that %s',
  (arrival) => {
    const { swarm, r1, r2, r3, dock, run, reboot, sendNext } = makeFloor({});
    if (arrival === 'docked') dock(r1);
    else {
      robotBodyOf(r1)!.setDefects({ driveFault: true });
      robotBodyOf(r1)!.putOnPad(0);
    }
    run(5000);
    r1.crash('switched off', false);
    reboot(r2, r3);
    run(EXPIRY_MS);
    swarm.padControllers[0]!.loseDisk();
    swarm.padControllers[0]!.start();
    expect(sendNext()).toEqual(['r1']);
  },
);

test('a passive pad stays closed after all of its running guards got a new card in turn', () => {
  const { swarm, r1, dock, run, sendNext } = makeFloor({ guard: 'robots', robots: 5 });
  dock(r1);
  r1.crash('switched off', false);
  for (const robot of swarm.robots.slice(1)) {
    robot.loseDisk();
    robot.start();
    run(EXPIRY_MS);
    for (const asked of swarm.robots)
      asked.command('member', undefined, { how: 'replace', id: robot.name });
    run(EXPIRY_MS);
  }
  expect(swarm.members.version).toBe(4);
  expect(sendNext()).toEqual(['r1']);
});

test.each(['hold', 'fault'])(
  'an alarm asks for a statement if the leader is on the workbench with a %s, but still recorded',
  (cause) => {
    const { r1, dock, run, carryAway, alarms, declareMoved, sendNext, moves } = makeFloor({
      guard: 'robots',
    });
    dock(r1);
    if (cause === 'hold') r1.command('hold');
    else robotBodyOf(r1)!.setDefects({ driveFault: true });
    run(1000);
    r1.crash('switched off', false);
    carryAway(r1);
    r1.start();
    run(5000);
    r1.command('lead');
    expect([sendNext(), r1.role!.describe().leader]).toEqual([[], 'r1']);
    expect(alarms()).toContainEqual(
      expect.objectContaining({ code: 'robot-left-on-pad', robot: 'r1' }),
    );
    declareMoved(r1);
    expect([sendNext(DRIVE_MS), moves, alarms()]).toEqual([['r2'], ['r2 approach'], []]);
  },
);

test.each(['stays', 'has left'])(
  'a guard that was removed during a charge and added again misleads no robot if the occupant %s',
  (fate) => {
    const { swarm, r1, dock, run, sendNext } = makeFloor({ guard: 'robots', robots: 5 });
    dock(r1);
    for (const robot of swarm.robots)
      robot.command('member', undefined, { how: 'remove', id: 'r3' });
    run(5000);
    if (fate === 'stays') r1.crash('switched off', false);
    else r1.command('release');
    run(EXPIRY_MS);
    for (const robot of swarm.robots)
      robot.command('member', undefined, { how: 'add', id: 'r3', place: 2, rank: 3 });
    expect([sendNext(), swarm.members.version]).toEqual([[fate === 'stays' ? 'r1' : 'r2'], 2]);
  },
);

describe('S10, for a robot that is sent to the pad of a switched-off robot,', () => {
  test.each([
    ['fails after one of five guards lost its card', 'robots', ['r3'], false, 'S10'],
    ['allows that most guards lost their cards', 'robots', ['r3', 'r4', 'r5'], false, undefined],
    ['fails after only the controller lost its card', 'controller', ['p1'], false, 'S10'],
    [
      'allows that the controller lost its card in a power cut',
      'controller',
      ['p1'],
      true,
      undefined,
    ],
  ] as const)('%s', (_, guard, losers, hasPowerCut, broken) => {
    const { swarm, r1, r2, dock, run, reboot } = makeFloor({ guard, robots: 5 });
    dock(r1);
    run(MINUTE_MS);
    r1.crash('switched off', false);
    for (const name of losers) swarm.hostOf(name)!.loseDisk();
    if (hasPowerCut) reboot(...swarm.robots.slice(1));
    for (const name of losers) swarm.hostOf(name)!.start();
    run(MINUTE_MS);
    // The guards admit r2, whatever they know.
    const entry = { pad: 0, fence: { epoch: 999, counter: 1 } };
    const judges = swarm.observers.filter(
      (one) => one instanceof Stays || one instanceof ClearFloor,
    );
    for (const judge of judges) {
      for (const acceptor of swarm.acceptorsOf(0).slice(-3))
        judge.onEvent(acceptor, { event: 'admit', robot: r2.index, ...entry });
      judge.onEvent(r2, { event: 'enter', untilMs: 0, ...entry });
      judge.onDrive(r2, { do: 'approach', pad: 0 });
    }
    expect(swarm.exceptions).toEqual(broken ? {} : { 'record-lost': 1 });
    expect(swarm.failure?.promise).toBe(broken);
  });
});

test('a robot without a link leaves a switched pad that has lost its power, and blames no part', () => {
  const { swarm, r1, dock, run, cutOff, moves, raised } = makeFloor({ padRelays: true });
  dock(r1);
  cutOff(r1);
  run(EXPIRY_MS);
  expect(swarm.givesCharge(0)).toBe(false);
  run(10 * MINUTE_MS);
  expect(moves).toEqual(['r1 leave']);
  expect(raised).not.toContain('no-charge');
});

test('an almost empty robot that starts on the only pad in use stays there', () => {
  const floor = makeFloor({ pads: 2, minimalPrograms: false });
  const { r1, r3, run } = floor;
  r3.command('member', undefined, { how: 'remove', id: 'p2' });
  run(5000);
  floor.carryAway(r1, 2);
  robotBodyOf(r1)!.putOnPad(0);
  floor.reboot(r1);
  run(EXPIRY_MS);
  expect(floor.moves).not.toContain('r1 leave');
  expect(levelOf(r1)).toBeGreaterThan(4);
});

describe.each([
  ['p1', 'hold'],
  ['p1', 'drain'],
  ['r1', 'hold'],
] as const)('%s confirms the command %s', (id, verb) => {
  function setUp() {
    const { swarm, run } = makeFloor({});
    const host = swarm.hostOf(id)!;
    const confirmed: number[] = [];
    const send = (number: number) =>
      host.command(verb, undefined, undefined, () => confirmed.push(number));
    return { host, run, confirmed, send };
  }

  test('only after a slow save', () => {
    const { host, run, confirmed, send } = setUp();
    host.disk.slowMs = 3000;
    send(1);
    run(2900);
    expect(confirmed).toEqual([]);
    run(3200);
    expect(confirmed).toEqual([1]);
  });

  test('neither the first time nor the second if its disk has failed', () => {
    const { host, run, confirmed, send } = setUp();
    const repair = host.disk.fail('full');
    send(1);
    run(1000);
    send(2);
    const { held, phase } = host.role!.describe();
    expect(held || phase === 'held').toBe(true);
    repair();
    run(1000);
    expect(confirmed).toEqual([]);
  });
});
