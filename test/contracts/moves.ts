/**
 * The rules for sensors, failed moves and rescues that the Python module and `runRobot` share. The
 * real roles supervise a program whose functions misjudge their results. Each scenario also fails
 * if two robots are ever on one pad.
 */

import { describe, expect, test } from 'vitest';
import { inCampaign } from '../support/campaign.ts';
import { MINUTE_MS, SECOND_MS } from '../support/clock.ts';
import { charges, type Scenario } from './supervision/scenario.ts';
import { play } from './supervision/suite.ts';
import type { Swarm } from './supervision/swarm.ts';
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
  /** The program has this sensor if the key is set at its start. With undefined, it is truthful. */
  inLane?: boolean | null | undefined;
  /** The program senses a charging cable. */
  cable?: boolean;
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
  async 'a robot that senses a cable does not drive until it is unplugged'(swarm, program) {
    program.cable = true;
    await swarm.pass(2 * SECOND_MS);
    swarm.r1.inject({ gaugeShows: 20 });
    await swarm.pass(2 * MINUTE_MS);
    expect(program.calls).toEqual([]);
    program.cable = false;
    await charges(swarm, swarm.r1);
  },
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

const isClear = (swarm: Swarm, withinMs = SECOND_MS): Promise<void> =>
  swarm.until('r1 is away', withinMs, () => placeOf(swarm) === 'away');

const isNoticed = (swarm: Swarm): Promise<void> =>
  swarm.until('r1 is docked', SECOND_MS, () => placeOf(swarm) === 'docked');

function expectNoProblem({ r1 }: Swarm): void {
  expect(r1.world.body.report()).toMatchObject({ alarm: null, fault: null });
}

/** Soon afterward, Roost would override the place of a program that ignores `moved`. */
const BEFORE_OVERRIDE_MS = 400;
const sayMoved = ({ r1 }: Swarm): void => r1.command({ do: 'stop', moved: true });

/** Ends when r1 is just off the contacts, and this many undockings have begun. */
async function failToLeave(swarm: Swarm, program: Sloppiness, count: number): Promise<void> {
  await dock(swarm);
  program.undock = FAILING;
  swarm.order(swarm.r1, 'release');
  await swarm.pass(SECOND_MS);
  swarm.r1.world.carry(null);
  await swarm.until('r1 tries again', MINUTE_MS, () => undockings(program) === count);
}

async function pauseAfterSetbacks(swarm: Swarm, program: Sloppiness): Promise<void> {
  await failToLeave(swarm, program, 3);
  await swarm.until('r1 pauses', 5 * SECOND_MS, () => swarm.status(swarm.r1).fault !== null);
}

async function faultOnTheWay(swarm: Swarm, program: Sloppiness): Promise<void> {
  program.dock = FAILING;
  swarm.order(swarm.r1, 'charge');
  await swarm.until('r1 sets out', SECOND_MS, () => program.calls.includes('dock'));
  swarm.r1.inject({ hasFault: true });
  await swarm.pass(FAILING.forMs + SECOND_MS);
}

/** Shows that no earlier move is pending or resumed. */
async function takesAnotherTurn(swarm: Swarm, program: Sloppiness): Promise<void> {
  program.calls.length = 0;
  Object.assign(program, { dock: undefined, undock: undefined });
  swarm.r1.repair();
  await swarm.pass(10 * SECOND_MS);
  expectNoProblem(swarm);
  swarm.order(swarm.r1, 'resume');
  await dock(swarm);
  expect(program.calls).toEqual(['dock']);
}

const leavesHeldPad =
  (rescue: (swarm: Swarm) => void): Rule =>
  async (swarm, program) => {
    await dock(swarm);
    swarm.r1.inject({ hasFault: true });
    await swarm.pass(SECOND_MS);
    swarm.r1.world.carry(null);
    rescue(swarm);
    await isClear(swarm);
    await takesAnotherTurn(swarm, program);
  };

const waitsForLeave =
  (holdUp: Rule): Rule =>
  async (swarm, program) => {
    const { r1 } = swarm;
    await holdUp(swarm, program);
    const [before, leaves] = [undockings(program), r1.timesOf('leave').length];
    r1.world.carry(0);
    await isNoticed(swarm);
    await swarm.until('r1 has no alarm', SECOND_MS, () => !r1.world.body.report().alarm);
    const isToldToLeave = () => r1.timesOf('leave').length > leaves;
    await swarm.time.run(20 * SECOND_MS, () => isToldToLeave() || undockings(program) > before);
    expect(undockings(program) === before || isToldToLeave()).toBe(true);
  };

const RESCUES: Readonly<Record<string, Rule>> = {
  async 'moved ends a failed undocking, its alarm and the pause'(swarm, program) {
    await pauseAfterSetbacks(swarm, program);
    sayMoved(swarm);
    await isClear(swarm, BEFORE_OVERRIDE_MS);
    await takesAnotherTurn(swarm, program);
  },
  async 'moved ends an approach during a fault'(swarm, program) {
    await faultOnTheWay(swarm, program);
    sayMoved(swarm);
    await isClear(swarm, BEFORE_OVERRIDE_MS);
    await takesAnotherTurn(swarm, program);
  },
  async 'closed contacts outrank moved'(swarm, program) {
    await dock(swarm);
    program.undock = FAILING;
    handOver(swarm);
    await swarm.pass(4 * SECOND_MS);
    sayMoved(swarm);
    await isNoticed(swarm);
    await swarm.pass(3 * SECOND_MS);
    expect(placeOf(swarm)).not.toBe('away');
    expect(swarm.r2.timesOf('approach')).toEqual([]);
  },
  'a robot that is put on the pad between two undockings waits for leave': waitsForLeave(
    async (swarm, program) => {
      await failToLeave(swarm, program, 2);
      await swarm.pass(FAILING.forMs + SECOND_MS);
    },
  ),
  'a robot that is put on the pad during a repeated undocking waits for leave': waitsForLeave(
    (swarm, program) => failToLeave(swarm, program, 2),
  ),
  'a robot that is put on the pad during the pause waits for leave':
    waitsForLeave(pauseAfterSetbacks),
  'a robot that is put on the pad during a fault waits for leave': waitsForLeave(faultOnTheWay),
};

const LANE_RULES: Readonly<Record<string, Rule>> = {
  async 'a robot that is jammed elsewhere gives up its turns, without undocking or a fault'(
    swarm,
    program,
  ) {
    const { r1, r2 } = swarm;
    Object.assign(program, { dock: REFUSED, undock: FAILING });
    r1.inject({ gaugeShows: 30 });
    await swarm.pass(10 * SECOND_MS);
    swarm.order(r2, 'charge');
    await charges(swarm, r2, MINUTE_MS);
    expect(undockings(program)).toBe(0);
    expect(program.calls.length).toBeLessThan(10);
    expect(swarm.status(r1).fault).toBeNull();
  },
  async 'a failed undocking that ends outside the lane counts, but is not cut short'(
    swarm,
    program,
  ) {
    await failToLeave(swarm, program, 1);
    await swarm.pass(SECOND_MS);
    expect(placeOf(swarm)).toBe('leaving');
    await isClear(swarm, 2 * SECOND_MS);
    await takesAnotherTurn(swarm, program);
  },
  async 'a fault outside the lane frees the pad'(swarm, program) {
    await faultOnTheWay(swarm, program);
    await isClear(swarm);
    await takesAnotherTurn(swarm, program);
  },
  'a robot that is carried off the pad during a fault frees it': leavesHeldPad(() => {}),
  async 'the lane outranks moved'(swarm, program) {
    program.inLane = true;
    await faultOnTheWay(swarm, program);
    sayMoved(swarm);
    await swarm.pass(3 * SECOND_MS);
    expect(placeOf(swarm)).not.toBe('away');
  },
  async 'an unknown answer replaces no undocking'(swarm, program) {
    Object.assign(program, { inLane: null, dock: FAILING });
    swarm.order(swarm.r1, 'charge');
    await swarm.until('r1 backs off', 5 * SECOND_MS, () => undockings(program) > 0);
  },
  async 'a function that is false on the pad is ignored from then on'(swarm, program) {
    program.inLane = false;
    await dock(swarm);
    await swarm.pass(SECOND_MS);
    expect(placeOf(swarm)).toBe('docked');
    program.undock = FAILING;
    swarm.order(swarm.r1, 'release');
    swarm.r1.world.carry(null);
    await swarm.until('r1 tries again', 20 * SECOND_MS, () => undockings(program) === 2);
  },
};

const SENSORLESS_RULES: Readonly<Record<string, Rule>> = {
  'moved ends a stay on the pad': leavesHeldPad(sayMoved),
};

const SENSORLESS_LANE_RULES: Readonly<Record<string, Rule>> = {
  'a robot that is carried off the pad frees it': leavesHeldPad(() => {}),
};

const PAD_RULES: Readonly<Record<string, Rule>> = {
  async 'a robot that is put on another pad during a fault names it'(swarm, program) {
    await faultOnTheWay(swarm, program);
    const { pad } = swarm.r1.commands.findLast((command) => command.do === 'approach')!;
    swarm.r1.world.carry(1 - pad);
    await isNoticed(swarm);
    await swarm.pass(SECOND_MS);
    expect(swarm.r1.world.body.report().pad).toBe(1 - pad);
  },
};

export function movesContract(name: string, worldOf: (program: Sloppiness) => OpenWorld): void {
  const check = (
    rules: Readonly<Record<string, Rule>>,
    sensors: Pick<Sloppiness, 'contacts' | 'inLane'> = {},
    options: Pick<Scenario, 'pads' | 'needs'> = {},
  ): void => {
    for (const [title, rule] of Object.entries(rules))
      test(title, () => {
        const program: Sloppiness = { calls: [], ...sensors };
        const run = async (swarm: Swarm): Promise<void> => {
          // A first turn shows that the sensors work.
          await dock(swarm);
          swarm.order(swarm.r1, 'release');
          await swarm.pass(20 * SECOND_MS);
          expect([program.calls.splice(0), swarm.alarms]).toEqual([['dock', 'undock'], []]);
          await rule(swarm, program);
        };
        return play(
          {
            run,
            guard: 'robots',
            charging: { offDock: 'cable' },
            ...options,
          },
          worldOf(program),
        );
      });
  };
  describe(`the moves of ${name}`, () => check(RULES));
  describe(`a rescue with ${name}`, () => {
    check(RESCUES);
    inCampaign(() => {
      check(PAD_RULES, {}, { pads: 2, needs: ['names its pad'] });
      describe('and a lane sensor', () => check(LANE_RULES, { inLane: undefined }));
      describe('and no sensor', () => check(SENSORLESS_RULES, { contacts: null }));
      describe('and only a lane sensor', () =>
        check(SENSORLESS_LANE_RULES, { contacts: null, inLane: undefined }));
    });
  });
}
