/** docs/run/routine.md, "Work on a robot". The tests judge by the true position of r1. */
import { describe, expect, test } from 'vitest';
import { ownRobotPorts } from '../../../firmware/body/context.ts';
import type { MakeBody } from '../../../firmware/body/open-body.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { type DockState, ORDER_NAMES } from '../../../src/roles/index.ts';
import { sampled } from '../../support/campaign.ts';
import { Operator } from './operator.ts';
import { MINUTE_MS, type SwarmOptions, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const STEP_MS = 200;
/** The steps between the pad and the open floor. */
const LANE = 10;
const HEALTHY: RobotFields = { fault: null };

/** A program that remembers its place, and keeps its last command until it gets another. */
class Rover {
  /** The distance from the pad, in steps. */
  position = LANE;
  /** Counts every step that the wheels have turned. */
  odometer = 0;
  fields: RobotFields = {};
  private place: DockState = 'away';

  readonly makeBody: MakeBody = (context, feed) => {
    const ports = ownRobotPorts(context, (report) => feed({ type: 'body', report }));
    let order: RobotOrder = { do: 'stop' };
    const obey = (given: RobotOrder): void => {
      if (given.do !== 'report') order = given;
      if (given.do === 'stop' && given.moved && this.position > 0) this.place = 'away';
      // Even a command that is withdrawn immediately starts the motors.
      if (given.do !== 'report' && given.do !== 'stop') this.odometer += 1;
    };
    const body = new OwnRobot({ ...ports, leaveMs: 4000 }, obey, 'no program yet');
    const step = (): void => {
      this.drive(order);
      body.hear({ place: this.place, battery: 60, roostWay: 'unmade', ...this.fields });
      timer.set(ports.clock.nowMs() + STEP_MS);
    };
    const timer = ports.makeTimer(step);
    step();
    return body;
  };

  private drive(order: RobotOrder): void {
    if (order.do === 'work' || 'makeWay' in order) this.odometer += 1;
    if (order.do !== 'approach' && order.do !== 'leave') return;
    const [goal, sign] = order.do === 'approach' ? [0, -1] : [LANE, 1];
    if (this.position !== goal) {
      this.position += sign;
      this.odometer += 1;
    }
    if (order.do === 'approach') this.place = this.position === goal ? 'docked' : 'approaching';
    else this.place = this.position === goal ? 'away' : 'leaving';
  }
}

interface Floor {
  readonly swarm: VirtualSwarm;
  readonly r1: Rover;
  readonly r2: Rover;
  /** Resolves to the refusal, or to null. */
  send(verb: string, id: string, fields?: object): Promise<string | null>;
  reach(robot: Rover, position: number): Promise<void>;
}

async function onFloor(options: Partial<SwarmOptions>, scenario: (floor: Floor) => Promise<void>) {
  const [r1, r2] = [new Rover(), new Rover()];
  const settings = {
    batteries: [60, 60],
    bodies: { r1: r1.makeBody, r2: r2.makeBody },
    telemetry: true,
    set: ['timing.leaseMs=30000'],
    expectedExits: ['fault'] as const,
    expectedAlarms: [
      'held-on-pad',
      'battery-critical',
      'robot-left-on-pad',
      'program-fault',
      'no-majority',
    ] as const,
  };
  await withSwarm({ ...settings, ...options }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.run(5000);
    await scenario({
      ...{ swarm, r1, r2 },
      send: async (verb, id, fields) => (await operator.command(id, verb, fields)).error,
      reach: (robot, position) =>
        swarm.until(`step ${position}`, () => robot.position === position),
    });
  });
}

async function approach({ send, reach, r1 }: Floor, position: number): Promise<void> {
  await send('charge', 'r1');
  await reach(r1, position);
}

async function dock(floor: Floor): Promise<void> {
  await approach(floor, 0);
  await floor.swarm.run(5000);
}

type Situation = [name: string, begin: (floor: Floor) => Promise<unknown>, Partial<SwarmOptions>?];

const CLEAR: Situation[] = [
  ['works', async () => {}],
  [
    'is queued, and makes way',
    async ({ send, reach, swarm, r2 }) => {
      await send('charge', 'r2');
      await reach(r2, 0);
      await send('charge', 'r1');
      await swarm.run(2000);
    },
  ],
];

const IN_THE_WAY: Situation[] = [
  ['is in the lane', (floor) => approach(floor, 5)],
  ['is in a corridor', (floor) => approach(floor, 5), { corridor: true }],
  ['is docked', dock],
  [
    'undocks',
    async (floor) => {
      await dock(floor);
      await floor.send('release', 'r1');
      await floor.reach(floor.r1, 3);
    },
  ],
  [
    'has a fault in the lane',
    async (floor) => {
      await approach(floor, 5);
      floor.r1.fields = { fault: 'jammed' };
      await floor.swarm.run(1000);
    },
  ],
];

/** Everything that must neither move a disabled robot nor end its state. */
async function tempt({ swarm, r1, send }: Floor): Promise<void> {
  const ARGUMENTS: Record<string, object> = { travel: { zone: 'east' } };
  r1.fields = HEALTHY;
  for (const verb of ORDER_NAMES.filter((name) => name !== 'enable' && name !== 'stop')) {
    const refusal = await send(verb, 'r1', ARGUMENTS[verb]);
    if (['charge', 'release', 'park', 'resume', 'travel'].includes(verb))
      expect(refusal).toContain('r1 is disabled');
    await swarm.run(1000);
  }
  await send('release', 'p1');
  r1.fields = { battery: 5 };
  await swarm.until('the battery alarm', () =>
    (swarm.status('r1').alarms ?? []).some(({ code }) => code === 'battery-critical'),
  );
  await send('stop', 'r1');
  await swarm.stopped('r1');
  await swarm.start('r1');
  await swarm.run(20_000);
  r1.fields = HEALTHY;
}

describe('a robot that is disabled while it', () => {
  test.each(CLEAR)('%s stands still, and leaves the pad to others', (_, begin) =>
    onFloor({}, async (floor) => {
      const { swarm, r1, r2, send, reach } = floor;
      await begin(floor);
      expect(await send('disable', 'r1')).toBeNull();
      const { odometer } = r1;
      await swarm.run(2000);
      expect(swarm.status('p1').pads[0]!.queue).toEqual([]);
      await tempt(floor);
      await reach(r2, LANE);
      await send('charge', 'r2');
      await reach(r2, 0);
      expect([r1.odometer, swarm.status('r1').disabled]).toEqual([odometer, true]);
      await send('enable', 'r1');
      await swarm.until('r1 works', () => r1.odometer > odometer);
    }),
  );

  sampled(test, 3).each(IN_THE_WAY)('%s stands still, and keeps others out', (_, begin, options) =>
    onFloor(options ?? {}, async (floor) => {
      const { swarm, r1, r2, send, reach } = floor;
      await begin(floor);
      expect(await send('disable', 'r1')).toBeNull();
      const { odometer } = r1;
      await send('charge', 'r2');
      r1.fields = HEALTHY;
      await swarm.run(4 * MINUTE_MS);
      const blocking = { alarmCode: 'held-on-pad', alarmPad: 'p1', disabled: true };
      expect(swarm.status('r1')).toMatchObject(blocking);
      expect(swarm.status('p1')).toMatchObject({ alarm: null, power: false });
      await tempt(floor);
      expect(swarm.status('r1')).toMatchObject(blocking);
      expect([r1.odometer, r2.position]).toEqual([odometer, LANE]);

      r1.position = LANE;
      expect(await send('release', 'p1', { moved: 'r1' })).toBeNull();
      await reach(r2, 0);
      expect([r1.odometer, swarm.status('r1').disabled]).toEqual([odometer, true]);
    }),
  );

  test.each(IN_THE_WAY)('%s clears the pad after enable', (_, begin, options) =>
    onFloor(options ?? {}, async (floor) => {
      const { swarm, r1, r2, send } = floor;
      await begin(floor);
      await send('disable', 'r1');
      await send('charge', 'r2');
      await swarm.run(5000);
      r1.fields = HEALTHY;
      await send('enable', 'r1');
      await swarm.until('r2 sets out', () => r2.position < LANE);
      expect(r1.position).toBe(LANE);
    }),
  );

  test('approaches frees the pad if its sensor finds it outside the lane', () =>
    onFloor({}, async (floor) => {
      await approach(floor, 9);
      await floor.send('disable', 'r1');
      floor.r1.fields = { roostInLane: false };
      await floor.send('charge', 'r2');
      await floor.reach(floor.r2, 0);
    }));
});

test('the reply means that a power cut cannot undo it, nor can the end of a schedule window', () =>
  onFloor({}, async ({ swarm, r1, send }) => {
    await send('disable', 'r1');
    const { odometer } = r1;
    swarm.crash('r1');
    const window = 'charging.schedule=[{ from: "00:00", to: "00:01", park: true }]';
    await swarm.start('r1', ['charging.timeZone=UTC', window]);
    await swarm.run(2 * MINUTE_MS);
    await send('resume', 'r1');
    await swarm.run(1000);
    expect([r1.odometer, swarm.status('r1').disabled]).toEqual([odometer, true]);
  }));

test.each([
  ['hold', true],
  ['quiesce', false],
])('after %s, a robot that is declared moved is disabled: %s', (verb, isDisabled) =>
  onFloor({}, async (floor) => {
    const { swarm, r1, send } = floor;
    await approach(floor, 5);
    r1.fields = { fault: 'jammed' };
    await send(verb, 'r1');
    await swarm.run(1000);
    const { odometer } = r1;
    r1.position = LANE;
    await send('release', 'p1', { moved: 'r1' });
    r1.fields = HEALTHY;
    await swarm.run(10_000);
    expect([r1.odometer === odometer, !!swarm.status('r1').disabled]).toEqual([
      isDisabled,
      isDisabled,
    ]);
  }),
);

test.each([
  [['hold', 'moved'], true],
  [['hold', 'moved', 'moved'], true],
  [['disable', 'moved'], false],
  [['hold', 'moved', 'disable'], false],
])('after %j and a restart, resume returns the robot to service: %s', (steps, isResumed) =>
  onFloor({}, async (floor) => {
    const { swarm, r1, send } = floor;
    await approach(floor, 5);
    r1.fields = { fault: 'jammed' };
    for (const step of steps) {
      if (step === 'moved') r1.position = LANE;
      await (step === 'moved' ? send('release', 'p1', { moved: 'r1' }) : send(step, 'r1'));
      await swarm.run(2000);
    }
    r1.fields = HEALTHY;
    await send('stop', 'r1');
    await swarm.stopped('r1');
    await swarm.start('r1');
    await swarm.run(20_000);
    const { odometer } = r1;
    expect(await send('charge', 'r1')).not.toBeNull();
    expect((await send('resume', 'r1')) === null).toBe(isResumed);
    await swarm.run(10_000);
    expect([r1.odometer > odometer, !swarm.status('r1').disabled]).toEqual([isResumed, isResumed]);
  }),
);
