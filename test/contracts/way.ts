/** When a program without work makes way (docs/start/layout.md), in Python and with `runRobot`. */

import { describe, expect, test } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../support/clock.ts';
import type { Sloppiness } from './moves.ts';
import { charges } from './supervision/scenario.ts';
import { play } from './supervision/suite.ts';
import type { RobotUnderTest, Swarm } from './supervision/swarm.ts';
import type { OpenWorld } from './supervision/world.ts';

type Rule = (swarm: Swarm, program: Sloppiness) => Promise<void>;

const MOVE = { forMs: 8 * SECOND_MS, succeeds: true };
const MADE = ['aside p1', 'arrived'];

const alarms = (swarm: Swarm, robot = swarm.r1) =>
  (swarm.status(robot).alarms ?? []) as { code: string; resting?: string[] }[];

async function dock(swarm: Swarm, robot: RobotUnderTest): Promise<void> {
  swarm.order(robot, 'charge');
  await charges(swarm, robot);
}

async function queue(
  swarm: Swarm,
  forMs = 20 * SECOND_MS,
  verb: 'charge' | 'park' = 'charge',
): Promise<void> {
  await dock(swarm, swarm.r2);
  swarm.order(swarm.r1, verb);
  await swarm.pass(forMs);
}

const stopsHere =
  (begin: (swarm: Swarm) => void, end = ({ r1 }: Swarm) => r1.repair()): Rule =>
  async (swarm, { calls }) => {
    await queue(swarm, 2 * SECOND_MS, 'park');
    begin(swarm);
    await swarm.pass(30 * SECOND_MS);
    expect(calls.splice(0)).toEqual(['aside p1']);
    end(swarm);
    await swarm.pass(30 * SECOND_MS);
    expect(calls).toEqual(MADE);
  };

const failsAndRecovers =
  (move: typeof MOVE, withinMs: number): Rule =>
  async (swarm, program) => {
    program.makeWay = move;
    await queue(swarm, withinMs);
    expect(alarms(swarm)).toMatchObject([{ code: 'cannot-make-way' }]);
    await swarm.pass(MINUTE_MS);
    program.makeWay = MOVE;
    await swarm.until('the alarm clears', 2 * MINUTE_MS, () => alarms(swarm).length === 0);
    expect([program.calls.slice(-2), swarm.alarms.length]).toEqual([MADE, 1]);
  };

const RULES: Readonly<Record<string, Rule>> = {
  async 'a robot makes way once, although it queues, parks and resumes'(swarm, { calls }) {
    await queue(swarm, 2 * SECOND_MS);
    for (const verb of ['park', 'resume', 'cancel', 'park'] as const) {
      swarm.order(swarm.r1, verb);
      await swarm.pass(10 * SECOND_MS);
    }
    expect([calls, swarm.alarms]).toEqual([MADE, []]);
  },
  async 'a robot drives straight to a free pad, and makes way after its departure'(
    swarm,
    { calls },
  ) {
    await dock(swarm, swarm.r1);
    swarm.order(swarm.r1, 'release');
    await swarm.pass(MINUTE_MS);
    expect(calls).toEqual(['dock', 'undock', ...MADE]);
  },
  async 'a parked robot makes way after its departure'(swarm, { calls }) {
    await dock(swarm, swarm.r1);
    swarm.order(swarm.r1, 'park');
    swarm.order(swarm.r2, 'charge');
    swarm.order(swarm.r1, 'release');
    await charges(swarm, swarm.r2);
    expect(calls).toEqual(['dock', 'undock', ...MADE]);
  },
  async 'the next robot lines up, and clears that place when it withdraws'(swarm, program) {
    program.makeWay = { ...MOVE, linesUp: true };
    await queue(swarm);
    swarm.order(swarm.r1, 'cancel');
    await swarm.pass(20 * SECOND_MS);
    expect(program.calls).toEqual(['line up p1', 'arrived', ...MADE]);
  },
  async 'a turn interrupts the move'(swarm, program) {
    program.makeWay = { ...MOVE, forMs: 100 * SECOND_MS };
    await queue(swarm);
    swarm.order(swarm.r2, 'release');
    await charges(swarm, swarm.r1);
    expect([program.calls, swarm.alarms]).toEqual([['aside p1', 'dock'], []]);
  },
  async 'a resting robot makes way again after it was carried'(swarm, program) {
    program.at = [1, 1];
    await queue(swarm);
    for (const [x, calls] of [
      [1.2, MADE],
      [1.5, [...MADE, ...MADE]],
    ] as const) {
      program.at = [x, 1];
      await swarm.pass(20 * SECOND_MS);
      expect(program.calls).toEqual(calls);
    }
  },
  'a fault stops the robot where it is': stopsHere(({ r1 }) => r1.inject({ hasFault: true })),
  'a cable stops the robot where it is': stopsHere(({ r1 }) => r1.inject({ isOnCable: true })),
  'a hold stops the robot where it is': stopsHere(
    (swarm) => swarm.order(swarm.r1, 'hold'),
    (swarm) => swarm.order(swarm.r1, 'resume'),
  ),
  'disable stops the robot where it is': stopsHere(
    (swarm) => swarm.order(swarm.r1, 'disable'),
    (swarm) => swarm.order(swarm.r1, 'enable'),
  ),
  'a failure raises one alarm until a retry succeeds': failsAndRecovers(
    { ...MOVE, succeeds: false },
    12 * SECOND_MS,
  ),
  'a move that takes two minutes has failed': failsAndRecovers(
    { ...MOVE, forMs: 60 * MINUTE_MS },
    124 * SECOND_MS,
  ),
  async 'a robot that cannot make way still charges'(swarm, program) {
    program.makeWay = { forMs: 0, succeeds: false };
    await queue(swarm);
    swarm.order(swarm.r2, 'release');
    await charges(swarm, swarm.r1);
    expect(alarms(swarm)).toEqual([]);
  },
  async 'a robot that cannot leave names the other one while it is parked'(swarm, program) {
    await dock(swarm, swarm.r1);
    program.undock = { forMs: SECOND_MS, succeeds: false };
    swarm.order(swarm.r2, 'hold');
    swarm.order(swarm.r2, 'park');
    swarm.order(swarm.r1, 'release');
    const blocking = () => alarms(swarm).find(({ code }) => code === 'blocking-pad');
    await swarm.until('r1 blocks the pad', MINUTE_MS, () => !!blocking());
    // A notification is sent after 10 s.
    await swarm.pass(9 * SECOND_MS);
    expect(blocking()).toMatchObject({ resting: ['r2'], reason: expect.stringContaining('r2') });
    swarm.order(swarm.r2, 'resume');
    await swarm.pass(MINUTE_MS);
    expect(blocking()).toEqual({
      code: 'blocking-pad',
      pad: 'p1',
      reason: expect.not.stringContaining('r2'),
    });
  },
  async 'a robot that keeps missing names the other one until it has made way'(swarm, program) {
    program.makeWay = { ...MOVE, succeeds: false };
    await dock(swarm, swarm.r1);
    swarm.order(swarm.r1, 'release');
    swarm.r2.inject({ misses: true, gaugeShows: 20 });
    const missed = () => alarms(swarm, swarm.r2).find(({ code }) => code === 'dock-missed');
    await swarm.until('r2 names r1', 20 * MINUTE_MS, () => missed()?.resting?.[0] === 'r1');
    program.makeWay = MOVE;
    await swarm.until('r2 names no robot', 2 * MINUTE_MS, () => !missed()!.resting);
  },
};

export function wayContract(name: string, worldOf: (program: Sloppiness) => OpenWorld): void {
  describe(`making way with ${name}`, () => {
    for (const [title, rule] of Object.entries(RULES))
      test(title, () => {
        const program: Sloppiness = { calls: [], makeWay: MOVE };
        const run = async (swarm: Swarm): Promise<void> => {
          expect(program.calls).toEqual([]);
          await rule(swarm, program);
        };
        return play({ run, guard: 'robots' }, worldOf(program));
      });
  });
}
