/** A person helps a robot (docs/run/supervision.md, "When you help a robot"). True positions decide. */
import { describe, expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { ProgramKind } from '../../sim/world/fleet.ts';
import type { Host } from '../../sim/world/host.ts';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { DRIVE_MS, GUARDS, makeLab } from './lab.ts';

type Guard = (typeof GUARDS)[number];
type Sensors = ProgramKind['sensors'];

const MINUTE_MS = 60_000;

function makeFloor(guard: Guard, program: ProgramKind, pads = 2) {
  const lab = makeLab({
    timing: WIFI_TIMING,
    padRelays: false,
    guard,
    program,
    pads,
  });
  const { swarm, r1, r2, r3, run } = lab;
  const body = robotBodyOf(r1)!;
  const sentOnto: string[] = [];
  const used = new Set<number>();
  swarm.observers.push({
    onDrive(host, command) {
      if (host === r1 || command.do !== 'approach') return;
      used.add(command.pad);
      if (body.isInTheWay(command.pad)) sentOnto.push(`${host.name} to p${command.pad + 1}`);
    },
  });
  return {
    ...lab,
    body,
    sentOnto,
    /** The pads to which another robot has been sent. */
    used,
    /** Presses "I have moved it" once. Returns the refusal, or `ok`. */
    press(pad: number, moved = 'r1'): string {
      const taker: Host =
        swarm.acceptorsOf(pad).find(({ isRobot }) => !isRobot) ??
        swarm.robots.find(({ role, name }) => role?.describe().leader === name) ??
        r3;
      let reply = 'no reply';
      const note = (error: string = 'ok'): void => {
        reply = error;
      };
      taker.command('release', pad, { moved }, () => note(), note);
      run(5000);
      return reply;
    },
    runUntil(isDone: () => boolean, stepMs: number): void {
      for (let steps = 0; steps < 2000 && !isDone(); steps += 1) run(stepMs);
      expect(isDone()).toBe(true);
    },
    callOthers(): void {
      for (const robot of [r2, r3]) robot.command('charge');
      run(2 * DRIVE_MS);
    },
  };
}

type Floor = ReturnType<typeof makeFloor>;

/** r1 is jammed just before the contacts, or on them. Returns its pad. */
function strand(
  { r1, body, run, runUntil, dock }: Floor,
  where: 'on the dock' | 'in the lane',
): number {
  if (where === 'on the dock') dock(r1);
  else {
    r1.command('charge');
    runUntil(() => body.isInTheWay(body.pad), 50);
  }
  body.setDefects({ isJammed: true });
  run(1000);
  return body.pad;
}

const switchOff = ({ r1 }: Floor): void => r1.crash('fault', false);
/** What happens before the person carries r1, and after the press. */
const CONDITIONS: Record<string, { before(floor: Floor): void; after?(floor: Floor): void }> = {
  running: { before: () => {} },
  faulty: { before: ({ body }) => body.setDefects({ driveFault: true }) },
  held: { before: ({ r1 }) => r1.command('hold') },
  off: { before: switchOff },
  restarted: {
    before(floor) {
      floor.r1.command('hold');
      floor.run(1000);
      switchOff(floor);
    },
    after: ({ r1, run }) => {
      r1.start();
      run(5000);
    },
  },
};
const SENSORS: readonly Sensors[] = [[], ['contacts'], ['contacts', 'pad'], ['lane']];
const PLACES = ['on the dock', 'in the lane'] as const;

describe.each(GUARDS)('with guard: %s', (guard) => {
  const cases = PLACES.flatMap((where) =>
    Object.keys(CONDITIONS).flatMap((condition) =>
      SENSORS.map((sensors) => [condition, where, sensors] as const),
    ),
  );

  test.each(cases)(
    'one press frees both docks from a robot that was %s %s, with the sensors %j',
    (condition, where, sensors) => {
      const floor = makeFloor(guard, { sensors });
      const { r1, run, used } = floor;
      const pad = strand(floor, where);
      CONDITIONS[condition]!.before(floor);
      run(5000);
      floor.carryAway(r1);
      run(5000);
      // A lane sensor needs no press.
      expect(floor.press(pad)).toMatch(sensors.includes('lane') ? /^ok$|already free/ : /^ok$/);
      CONDITIONS[condition]!.after?.(floor);
      floor.callOthers();
      expect([...used].sort()).toEqual([0, 1]);
    },
  );

  const onDocks = cases.flatMap(([condition, where, sensors]) =>
    // Without a word from the robot, only the pad's own sensor could tell.
    condition === 'off' || !sensors.includes('contacts')
      ? []
      : (['this', 'another'] as const)
          .filter((dock) => dock === 'this' || sensors.includes('pad') || condition === 'restarted')
          .map((dock) => [condition, where, sensors, dock] as const),
  );

  test.each(onDocks)(
    'no robot is sent onto one that was %s %s, with the sensors %j, and is put on %s dock',
    (condition, where, sensors, dock) => {
      const floor = makeFloor(guard, { sensors });
      const { r1, body, run, used, sentOnto } = floor;
      const pad = strand(floor, where);
      const target = dock === 'this' ? pad : 1 - pad;
      CONDITIONS[condition]!.before(floor);
      run(5000);
      floor.carryAway(r1, 20);
      body.setDefects({ isJammed: false });
      run(2000);
      body.putOnPad(target);
      run(5000);
      const reply = floor.press(pad);
      if (dock === 'this' && condition !== 'restarted')
        expect(reply).toMatch(/contacts are closed/);
      CONDITIONS[condition]!.after?.(floor);
      floor.callOthers();
      expect([sentOnto, body.onPad]).toEqual([[], target]);
      if (sensors.includes('pad')) expect([...used]).toEqual([1 - target]);
    },
  );

  test('the statement reaches a robot whose program does not know it', () => {
    const floor = makeFloor(guard, { sensors: [], ignoresMoved: true }, 1);
    const { r1, reboot } = floor;
    strand(floor, 'on the dock');
    r1.command('hold');
    floor.carryAway(r1);
    expect(floor.press(0)).toBe('ok');
    reboot(r1);
    floor.callOthers();
    expect([...floor.used]).toEqual([0]);
  });

  test('the statement outlasts a power cut of all members', () => {
    const floor = makeFloor(guard, { sensors: [] }, 1);
    const { swarm, r1, run, reboot } = floor;
    strand(floor, 'on the dock');
    CONDITIONS.restarted!.before(floor);
    floor.carryAway(r1);
    run(MINUTE_MS);
    expect(floor.press(0)).toBe('ok');
    reboot(...swarm.processes.filter((host) => host !== r1));
    r1.start();
    run(MINUTE_MS);
    floor.callOthers();
    expect([...floor.used]).toEqual([0]);
  });

  test('one press frees both docks from a robot that could not name its own, and is off', () => {
    const floor = makeFloor(guard, { sensors: ['contacts'] });
    const { r1, body, run } = floor;
    r1.command('hold');
    body.putOnPad(1);
    run(MINUTE_MS);
    switchOff(floor);
    floor.carryAway(r1);
    run(MINUTE_MS);
    expect(floor.press(0)).toBe('ok');
    floor.callOthers();
    expect([...floor.used].sort()).toEqual([0, 1]);
  });

  test('an early statement that arrives during the departure does not stop it in the lane', () => {
    const floor = makeFloor(guard, { sensors: ['contacts'] }, 1);
    const { r1, body, run } = floor;
    floor.dock(r1);
    const reconnect = floor.cutOff(r1);
    run(MINUTE_MS);
    floor.press(0);
    r1.command('release');
    floor.runUntil(() => body.dockState === 'leaving', 50);
    reconnect();
    run(MINUTE_MS);
    floor.callOthers();
    expect([body.dockState, floor.sentOnto, [...floor.used]]).toEqual(['away', [], [0]]);
  });

  test('the statement does not clear another robot', () => {
    const floor = makeFloor(guard, { sensors: ['contacts'] }, 1);
    const { r1, r2, r3, run, moves } = floor;
    strand(floor, 'in the lane');
    switchOff(floor);
    floor.carryAway(r1);
    robotBodyOf(r2)!.putOnPad(0);
    run(2000);
    r2.crash('fault', false);
    run(MINUTE_MS);
    floor.press(0);
    r1.start();
    r3.command('charge');
    run(5 * MINUTE_MS);
    expect(moves).not.toContain('r3 approach');
    floor.carryAway(r2);
    expect(floor.press(0, 'r2')).toBe('ok');
    run(DRIVE_MS);
    expect(moves).toContain('r3 approach');
  });

  test.each([
    [1, ['contacts']],
    [2, ['contacts']],
    [2, ['contacts', 'pad']],
  ] as const)(
    'with %i docks and the sensors %j, a robot that cannot dock charges where it is put',
    (pads, sensors) => {
      // The person may come at any point of an attempt, or during a backoff.
      for (let lateMs = 0; lateMs < 3 * MINUTE_MS; lateMs += 37_000) {
        const floor = makeFloor(guard, { sensors }, pads);
        const { r1, body, run, raised, sentOnto } = floor;
        body.setDefects({ missesDocks: true });
        floor.carryAway(r1, 30);
        floor.runUntil(() => raised.includes('dock-missed'), 1000);
        run(lateMs);
        const { pad } = body;
        body.putOnPad(pad);
        run(5000);
        floor.callOthers();
        run(8 * MINUTE_MS);
        expect([body.onPad, sentOnto], `${lateMs} ms`).toEqual([pad, []]);
        expect(body.batteryPercent).toBeGreaterThan(35);
      }
    },
  );

  test.each([1, 2])('with %i docks, a robot on hold stays even when it is full', (pads) => {
    const floor = makeFloor(guard, { sensors: ['contacts'] }, pads);
    const { r1, body, run, moves, sentOnto } = floor;
    floor.carryAway(r1, 88);
    for (const verb of ['hold', 'park'] as const) r1.command(verb);
    run(5000);
    moves.length = 0;
    body.putOnPad(0);
    run(5000);
    floor.callOthers();
    run(10 * MINUTE_MS);
    expect([moves, sentOnto]).toEqual([[], []]);
    expect(floor.alarms().map(({ code }) => code)).toEqual(['held-on-pad']);
    r1.command('release');
    run(2 * DRIVE_MS);
    expect([body.onPad, floor.used.size]).toEqual([null, pads]);
  });

  test('a robot on hold that drives onto a dock by itself leaves it again', () => {
    const floor = makeLab({ guard });
    const { r1, run } = floor;
    const body = robotBodyOf(r1)!;
    floor.carryAway(r1, 88);
    r1.command('hold');
    body.setDefects({ leavesToIgnore: 100 });
    body.selfDock(0, true);
    run(DRIVE_MS);
    expect(body.onPad).toBe(0);
    body.setDefects({ leavesToIgnore: 0 });
    run(5 * MINUTE_MS);
    expect(body.onPad).toBeNull();
  });

  test('a robot that starts on the dock with a fault closes it, and charges afterward', () => {
    const floor = makeFloor(guard, { sensors: ['contacts'] }, 1);
    const { r1, body, run, moves } = floor;
    switchOff(floor);
    floor.carryAway(r1, 20);
    body.putOnPad(0);
    CONDITIONS.faulty!.before(floor);
    r1.start();
    run(5000);
    moves.length = 0;
    floor.callOthers();
    body.setDefects({ driveFault: false });
    run(MINUTE_MS);
    expect([moves, r1.role!.describe().phase]).toEqual([[], 'charging']);
  });
});
