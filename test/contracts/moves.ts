/**
 * The rules for contacts, current and failed moves that the Python module and `runRobot` share. The
 * real roles supervise a program whose functions misjudge their results. Each scenario also fails
 * if two robots are ever on one pad.
 */

import { describe, expect, test } from 'vitest';
import { charges } from './supervision/scenario.ts';
import { play } from './supervision/suite.ts';
import type { Swarm } from './supervision/swarm.ts';
import { MINUTE_MS, SECOND_MS } from './supervision/time.ts';
import type { OpenWorld } from './supervision/world.ts';

/** A move that takes its time and returns its result, while the robot stays where it is. */
interface FutileMove {
  readonly forMs: number;
  readonly succeeds: boolean;
}

/** What a program does wrong at present, and which moves it has begun. */
export interface Sloppiness {
  dock?: FutileMove | undefined;
  undock?: FutileMove | undefined;
  /** The program has this function if the key is set at its start. It logs `aside` and the pad, then `arrived`. */
  makeWay?: FutileMove & { readonly linesUp?: boolean };
  /** The program's work switches this on, and only its `stop` switches it off. */
  readonly brush?: { isOn: boolean };
  at?: readonly [number, number];
  /** What the contacts show, wherever the robot is. With null, they cannot be read. */
  contacts?: boolean | null | undefined;
  readonly calls: string[];
}

type Rule = (swarm: Swarm, program: Sloppiness) => Promise<void>;

const TIMED: FutileMove = { forMs: 3 * SECOND_MS, succeeds: true };
const FAILING: FutileMove = { ...TIMED, succeeds: false };
const REFUSED: FutileMove = { forMs: 0, succeeds: false };

const undockings = ({ calls }: Sloppiness): number =>
  calls.filter((name) => name === 'undock').length;
const placeOf = ({ r1 }: Swarm) => r1.world.body.report().place;

async function dock(swarm: Swarm): Promise<void> {
  swarm.order(swarm.r1, 'charge');
  await charges(swarm, swarm.r1);
}

function handOver(swarm: Swarm): void {
  swarm.order(swarm.r2, 'charge');
  swarm.order(swarm.r1, 'release');
}

function alarm(swarm: Swarm, withinMs: number): Promise<void> {
  return swarm.until('r1 has an alarm', withinMs, () => swarm.alarmsOf(swarm.r1).length > 0);
}

const keepsPadByCurrent =
  (contacts: false | null): Rule =>
  async (swarm, program) => {
    await dock(swarm);
    program.undock = TIMED;
    handOver(swarm);
    await swarm.pass(SECOND_MS);
    program.contacts = contacts;
    await alarm(swarm, 20 * SECOND_MS);
    await swarm.pass(3 * MINUTE_MS);
    expect(swarm.r2.timesOf('approach')).toEqual([]);
  };

const limitsReversing =
  (forMs: number, most: number): Rule =>
  async (swarm, program) => {
    Object.assign(program, { dock: { forMs, succeeds: false }, undock: { ...TIMED, forMs: 4000 } });
    swarm.r1.inject({ gaugeShows: 30 });
    await swarm.pass(4 * MINUTE_MS);
    expect(undockings(program)).toBeGreaterThan(0);
    expect(undockings(program)).toBeLessThanOrEqual(most);
    program.dock = undefined;
    await charges(swarm, swarm.r1, 10 * MINUTE_MS);
  };

const docksAfter =
  (needed: number): Rule =>
  async (swarm, program) => {
    Object.assign(program, { dock: REFUSED, undock: TIMED });
    swarm.r1.inject({ gaugeShows: 30 });
    await swarm.until('r1 has backed off', 4 * MINUTE_MS, () => undockings(program) === needed);
    program.dock = undefined;
    await charges(swarm, swarm.r1);
  };

const RULES: Readonly<Record<string, Rule>> = {
  async 'closed contacts keep the pad, and the robot leaves once it can'(swarm, program) {
    await dock(swarm);
    program.undock = TIMED;
    handOver(swarm);
    await alarm(swarm, 10 * SECOND_MS);
    await swarm.pass(5 * MINUTE_MS);
    expect(swarm.r2.timesOf('approach')).toEqual([]);
    program.undock = undefined;
    await swarm.until('r1 leaves', 70 * SECOND_MS, () => placeOf(swarm) === 'away');
    await charges(swarm, swarm.r2);
    expect(swarm.r1.world.body.report()).toMatchObject({ alarm: null, fault: null });
  },
  'a current keeps the pad although the contacts are open': keepsPadByCurrent(false),
  'a current keeps the pad while the contacts cannot be read': keepsPadByCurrent(null),
  async 'a robot that is put on the pad is noticed'(swarm) {
    swarm.r1.world.carry(0);
    await swarm.until('r1 is not away', SECOND_MS, () => placeOf(swarm) !== 'away');
    await swarm.pass(10 * SECOND_MS);
    handOver(swarm);
    await charges(swarm, swarm.r2);
  },
  async 'a docking that leaves the contacts open is repeated'(swarm, program) {
    program.dock = TIMED;
    swarm.order(swarm.r1, 'charge');
    await swarm.until('r1 backs off', 10 * SECOND_MS, () => undockings(program) > 0);
    program.dock = undefined;
    await charges(swarm, swarm.r1);
  },
  async 'a robot that slips off the contacts docks again'(swarm) {
    await dock(swarm);
    swarm.r1.world.carry(null);
    await swarm.pass(SECOND_MS);
    await charges(swarm, swarm.r1);
  },
  async 'a failed undocking after a failed docking raises an alarm, and is repeated'(
    swarm,
    program,
  ) {
    Object.assign(program, { dock: FAILING, undock: FAILING });
    swarm.order(swarm.r1, 'charge');
    await swarm.until('r1 tries again', 20 * SECOND_MS, () => undockings(program) === 2);
    expect(swarm.alarmsOf(swarm.r1)).not.toEqual([]);
    Object.assign(program, { dock: undefined, undock: undefined });
    await charges(swarm, swarm.r1);
  },
  'a robot that must back off twice docks': docksAfter(2),
  'a robot that must back off five times docks': docksAfter(5),
  'a docking that always fails immediately is followed by ever fewer undockings': limitsReversing(
    0,
    6,
  ),
  async 'a robot that pauses its reversing leaves the pad to others, until it is put there'(
    swarm,
    program,
  ) {
    const { r1, r2 } = swarm;
    Object.assign(program, { dock: REFUSED, undock: TIMED });
    r1.inject({ gaugeShows: 30 });
    await swarm.pass(MINUTE_MS);
    // Three undockings are free, and the fourth waits for 30 s.
    expect([undockings(program), swarm.status(r1).fault]).toEqual([4, null]);
    swarm.order(r2, 'charge');
    await charges(swarm, r2, MINUTE_MS);
    swarm.order(r1, 'hold');
    swarm.order(r2, 'release');
    await swarm.pass(20 * SECOND_MS);
    program.undock = undefined;
    r1.world.carry(0);
    await swarm.pass(10 * SECOND_MS);
    swarm.order(r1, 'release');
    await swarm.pass(20 * SECOND_MS);
    program.calls.length = 0;
    swarm.order(r1, 'resume');
    swarm.order(r1, 'charge');
    await swarm.until('r1 backs off again', MINUTE_MS, () => undockings(program) === 3);
  },
  'a docking that always fails early is repeated less and less often': limitsReversing(600, 6),
  async 'the pause between undockings is capped at 30 minutes'(swarm, program) {
    await dock(swarm);
    program.undock = TIMED;
    program.contacts = true;
    swarm.r1.world.carry(null);
    swarm.order(swarm.r1, 'release');
    await swarm.pass(68 * MINUTE_MS);
    const before = undockings(program);
    await swarm.until('r1 tries again', 30 * MINUTE_MS, () => undockings(program) > before);
  },
  async 'a jammed contact switch pauses the undockings until resume'(swarm, program) {
    await dock(swarm);
    Object.assign(program, { contacts: true, undock: TIMED });
    swarm.r1.world.carry(null);
    handOver(swarm);
    await swarm.pass(6 * MINUTE_MS);
    expect([undockings(program), swarm.r2.timesOf('approach')]).toEqual([6, []]);
    swarm.order(swarm.r1, 'resume');
    await swarm.until('r1 tries again', 10 * SECOND_MS, () => undockings(program) > 6);
    program.contacts = undefined;
    await charges(swarm, swarm.r2);
  },
};

export function movesContract(name: string, worldOf: (program: Sloppiness) => OpenWorld): void {
  describe(`the moves of ${name}`, () => {
    for (const [title, rule] of Object.entries(RULES))
      test(title, () => {
        const program: Sloppiness = { calls: [] };
        const run = async (swarm: Swarm): Promise<void> => {
          // A first turn shows that the contacts work.
          await dock(swarm);
          swarm.order(swarm.r1, 'release');
          await swarm.pass(20 * SECOND_MS);
          expect([program.calls.splice(0), swarm.alarms]).toEqual([['dock', 'undock'], []]);
          await rule(swarm, program);
        };
        return play(
          { run, guard: 'robots', waitUntilClear: true, charging: { offDock: 'cable' } },
          worldOf(program),
        );
      });
  });
}
