/** A pad and its lane are occupied from the grant. S10 judges every approach. */
import { describe, expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, makeLab, phaseOf } from './lab.ts';

/** The ordinary lease, and some time to act on its end. */
const LEASE_MS = 35_000;
const LEFT = 'robot-left-on-pad';

function makeFloor(options: Parameters<typeof makeLab>[0]) {
  const hardware = { padRelays: false, minimalPrograms: true };
  return makeLab({ timing: WIFI_TIMING, ...hardware, ...options });
}

type Floor = ReturnType<typeof makeFloor>;

const PADS = [
  ['a controller', {}],
  ['no controller', { guard: 'robots' }],
  ['a controller and a sensor', { hasSensor: true, minimalPrograms: false }],
  ['no controller, and programs with a memory', { guard: 'robots', remembersPlace: true }],
  ['a hub', { guard: 'hub' }],
] as const;

const STOPS: Record<string, (floor: Floor) => void> = {
  'before the contacts': ({ setOut }) => setOut(),
  'after leaving the contacts'({ dock, r1, run, body }) {
    dock(r1);
    r1.command('release');
    run(0.75 * body.undockMs);
    expect([body.dockState, body.onPad]).toEqual(['leaving', null]);
  },
};

const MISHAPS: Record<string, (floor: Floor) => void> = {
  'an outage'({ cutOff, r1, run }) {
    const restore = cutOff(r1);
    run(EXPIRY_MS);
    restore();
  },
  'a reboot': ({ reboot, r1 }) => reboot(r1),
  'a power cut': ({ reboot, swarm }) => reboot(...swarm.processes),
  'a new card'({ r1 }) {
    r1.loseDisk();
    r1.start();
  },
  'repeated releases'({ release, isNextSent }) {
    for (let count = 0; count < 10; count += 1) {
      release();
      isNextSent(25_000);
    }
  },
};

sampled(describe, 2).each(PADS)('on a pad with %s,', (_, options) => {
  sampled(describe).each(Object.entries(STOPS))('a robot that is stuck %s', (_, stop) => {
    sampled(test).each(Object.entries(MISHAPS))(
      'keeps the others away through %s, and frees the pad once it can move',
      (_, mishap) => {
        const floor = makeFloor(options);
        stop(floor);
        floor.body.setDefects({ stuck: 'both' });
        floor.run(11_000);
        mishap(floor);
        expect(floor.isNextSent()).toBe(false);
        expect(floor.alarms().map(({ code }) => code)).toEqual(
          expect.arrayContaining(['blocking-pad']),
        );
        floor.r1.command('hold');
        floor.body.setDefects({ stuck: null });
        expect(floor.isNextSent(15_000)).toBe(true);
        expect(floor.swarm.exceptions).toEqual({});
      },
    );
  });

  test('a robot that dies on its way raises one alarm, and a statement sends the next within 3 s', () => {
    const floor = makeFloor(options);
    floor.setOut();
    floor.r1.crash('battery empty', false);
    expect([floor.isNextSent(), floor.raised]).toEqual([false, [LEFT]]);
    floor.carryAway(floor.r1);
    floor.declareMoved(floor.r1);
    expect([floor.isNextSent(3000), floor.alarms()]).toEqual([true, []]);
  });

  sampled(test).each([30_000, 100_000, EXPIRY_MS])(
    'a statement %i ms after a docked robot has died sends the next within 3 s',
    (afterMs) => {
      const floor = makeFloor(options);
      floor.dock(floor.r1);
      floor.r1.crash('switched off', false);
      expect(floor.isNextSent(afterMs)).toBe(false);
      floor.carryAway(floor.r1);
      floor.declareMoved(floor.r1);
      expect(floor.isNextSent(3000)).toBe(true);
    },
  );

  test('a docked robot that was released during an outage keeps the next away until it has left', () => {
    const floor = makeFloor(options);
    floor.dock(floor.r1);
    const restore = floor.cutOff(floor.r1);
    floor.run(40_000);
    floor.release();
    expect(floor.isNextSent(20_000)).toBe(false);
    restore();
    floor.run(DRIVE_MS);
    expect([floor.moves, floor.swarm.exceptions]).toEqual([['r1 leave', 'r2 approach'], {}]);
  });

  test('a robot that reboots on its way leaves, and frees the pad without a person', () => {
    const floor = makeFloor(options);
    floor.setOut();
    floor.r1.crash('fault', false);
    expect(floor.isNextSent(60_000)).toBe(false);
    floor.r1.start();
    expect([floor.isNextSent(5000), floor.alarms()]).toEqual([true, []]);
  });

  test('a robot that never received its grant frees the pad without moving', () => {
    const floor = makeFloor(options);
    const { swarm, r1, run } = floor;
    let restore: (() => void) | undefined;
    swarm.observers.push({
      onEvent(host, { event }) {
        const isNeeded = swarm.padControllers.every((controller) => controller === host);
        if (event === 'admit' && host !== r1 && isNeeded) restore ??= floor.cutOff(r1);
      },
    });
    r1.command('charge');
    run(5000);
    r1.command('hold');
    expect(floor.isNextSent(2 * LEASE_MS)).toBe(false);
    restore!();
    floor.isNextSent(15_000);
    expect(floor.moves).toEqual(['r2 approach']);
  });

  test('a robot that is put on the pad does not clear the record of a silent one', () => {
    const floor = makeFloor(options);
    floor.setOut();
    floor.r1.crash('switched off', false);
    floor.run(LEASE_MS);
    robotBodyOf(floor.r3)!.putOnPad(0, { namesPad: true });
    floor.run(10_000);
    floor.r3.command('release');
    expect(floor.isNextSent()).toBe(false);
    expect(floor.moves).not.toContain('r3 approach');
  });
});

test('a release leaves a robot in the record while it announces that it is in the way', () => {
  const floor = makeFloor({});
  floor.setOut();
  floor.body.setDefects({ stuck: 'both' });
  floor.release();
  floor.run(2 * LEASE_MS);
  floor.release();
  floor.r1.crash('battery empty', false);
  expect(floor.isNextSent()).toBe(false);
});

test('a lost EXIT raises no alarm if the robot answers the pad', () => {
  const floor = makeFloor({});
  floor.setOut();
  const restore = floor.cutOff(floor.r1);
  floor.r1.command('release');
  floor.run(2000);
  restore();
  floor.run(2 * LEASE_MS);
  expect([floor.raised, floor.isNextSent(3000)]).toEqual([[], true]);
});

test('a pad also asks a missing robot with HELLO, which earlier releases answer', () => {
  const { swarm, r1, setOut, run } = makeFloor({});
  const asked: unknown[] = [];
  setOut();
  r1.crash('switched off', false);
  swarm.observers.push({ onSay: (_, said) => said.kind === 'hello' && asked.push(said.asks) });
  run(LEASE_MS);
  expect(asked).toContainEqual([r1.index]);
});

test.each([false, true])(
  'a robot that dies just after leaving the sensor keeps the others away (first question lost: %s)',
  (isLost) => {
    const floor = makeFloor({ hasSensor: true, minimalPrograms: false });
    const { r1, body, run } = floor;
    floor.dock(r1);
    const restore = isLost ? floor.cutOff(r1) : null;
    r1.command('release');
    run(0.75 * body.undockMs);
    expect([body.dockState, body.onPad]).toEqual(['leaving', null]);
    body.setDefects({ stuck: 'both' });
    restore?.();
    if (isLost) run(1000);
    r1.crash('battery empty', false);
    expect(floor.isNextSent()).toBe(false);
    expect(floor.raised).toContain(LEFT);
  },
);

test('an open sensor does not clear a robot that is switched off', () => {
  const floor = makeFloor({ hasSensor: true });
  floor.dock(floor.r1);
  floor.r1.crash('switched off', false);
  floor.carryAway(floor.r1);
  expect([floor.isNextSent(), floor.raised]).toEqual([false, [LEFT]]);
  floor.declareMoved(floor.r1);
  expect(floor.isNextSent(3000)).toBe(true);
});

test('a sensor that opens during a power cut does not clear a robot', () => {
  const floor = makeFloor({ hasSensor: true });
  const [pad] = floor.swarm.padControllers;
  floor.dock(floor.r1);
  for (const host of [floor.r1, pad!]) host.crash('switched off', false);
  floor.carryAway(floor.r1);
  pad!.start();
  expect([floor.isNextSent(), floor.raised]).toEqual([false, [LEFT]]);
  floor.declareMoved(floor.r1);
  expect(floor.isNextSent(3000)).toBe(true);
});

test.each([60_000, EXPIRY_MS])(
  'a parked robot leaves without an alarm after its controller was off for %i ms',
  (offMs) => {
    const { swarm, r1, run, dock, raised, body } = makeFloor({});
    const [pad] = swarm.padControllers;
    dock(r1);
    r1.command('park');
    run(1000);
    pad!.crash('switched off', false);
    r1.stop('update', true);
    run(offMs - 1000);
    pad!.start();
    run(1000);
    r1.start();
    run(2 * EXPIRY_MS);
    expect(phaseOf(r1)).toBe('charging');
    r1.command('release');
    run(2000);
    expect(body.onPad).toBeNull();
    expect(raised).not.toContain(LEFT);
  },
);

sampled(describe, 2).each(PADS)('after a restart of the guard of a pad with %s,', (_, options) => {
  test.each([12_000, EXPIRY_MS])(
    'a parked robot that was off for %i ms leaves without an alarm',
    (offMs) => {
      const { swarm, r1, run, dock, reboot, raised, body } = makeFloor(options);
      dock(r1);
      r1.command('park');
      reboot(swarm.processes.at(-1)!);
      r1.stop('update', true);
      run(offMs);
      raised.length = 0;
      r1.start();
      run(12_000);
      r1.command('resume');
      r1.command('release');
      run(5000);
      expect([body.onPad, raised]).toEqual([null, []]);
    },
  );
});

test('a robot that left while its controller was off answers before an alarm is raised', () => {
  const { swarm, r1, run, dock, raised, isNextSent } = makeFloor({});
  const pad = swarm.padControllers[0]!;
  dock(r1);
  r1.command('park');
  r1.stop('update', true);
  run(EXPIRY_MS);
  pad.crash('switched off', false);
  r1.start();
  run(5000);
  raised.length = 0;
  pad.start();
  r1.command('hold');
  expect(isNextSent(15_000)).toBe(true);
  expect(raised).not.toContain(LEFT);
});

test('a controller writes its state three times in a turn', () => {
  const { swarm, r1, r2, dock, run } = makeFloor({});
  const { disk } = swarm.padControllers[0]!;
  const flushes = [r1, r2].map((robot) => {
    dock(robot);
    robot.command('release');
    run(5000);
    return disk.flushes;
  });
  expect(flushes[1]! - flushes[0]!).toBe(3);
});

test('a parked robot that restarts with its controller stays, and later leaves without an alarm', () => {
  const { swarm, r1, run, dock, raised, moves } = makeFloor({ program: { sensors: ['contacts'] } });
  const [pad] = swarm.padControllers;
  dock(r1);
  r1.command('park');
  run(1000);
  r1.stop('update', true);
  run(1000);
  pad!.crash('switched off', false);
  pad!.start();
  run(1000);
  r1.start();
  run(EXPIRY_MS);
  expect(moves).toEqual([]);
  r1.command('release');
  run(10_000);
  expect(raised).toEqual([]);
});
