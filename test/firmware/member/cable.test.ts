/** From the swarm file and the program to the commands (docs/run/cables.md). */
import { describe, expect, test } from 'vitest';
import { withoutLiveSettings } from '../../../firmware/update/live-settings.ts';
import type { RobotFields } from '../../../hardware/program/messages.ts';
import { Operator } from './operator.ts';
import { ScriptedProgram } from './scripted-program.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const [CABLE, ONBOARD] = ['charging.offDock=cable', 'charging.offDock=onboard'];

async function withRobot(
  set: string[],
  fields: RobotFields,
  scenario: (swarm: VirtualSwarm, program: ScriptedProgram) => Promise<void>,
) {
  // dock-doubt.test.ts has the robots that cannot tell a cable from a pad.
  const extraFields = { roostDockSensor: true, ...fields };
  const program = Object.assign(new ScriptedProgram(), { pointMs: MINUTE_MS, extraFields });
  const expectedAlarms = [
    'charging-off-dock',
    'program-unavailable',
    'program-fault',
    'may-be-on-pad',
  ] as const;
  const bodies = { r1: program.makeBody };
  const options = { batteries: [50], telemetry: true, set, bodies, expectedAlarms };
  await withSwarm(options, async (swarm) => {
    await swarm.startAll();
    await swarm.run(5000);
    await scenario(swarm, program);
  });
}

const commands = ({ orders }: ScriptedProgram) => [...new Set(orders.map((order) => order.do))];

// biome-ignore format: one case per line
test.each<[string, string, string[], RobotFields]>([
  ['no setting', 'stop', [], {}],
  ['offDock: cable', 'stop', [CABLE], {}],
  ['offDock: onboard', 'work', [ONBOARD], {}],
  ["the robot's own offDock", 'work', [CABLE, 'robots.0.charging.offDock=onboard'], {}],
  ['roostCable: false', 'work', [], { roostCable: false }],
])('with %s, a current away from the pads leads to %s', (_, command, set, fields) =>
  withRobot(set, { ...fields, charging: false }, async (swarm, program) => {
    for (const charging of [true, false, true]) {
      program.extraFields = { charging };
      await swarm.run(10_000);
      expect(program.orders.at(-1)?.do).toBe(charging ? command : 'work');
    }
  }));

test("a robot's own offDock takes a restart, unlike its levels", () => {
  const fixed = (charging?: object) => withoutLiveSettings({ robots: [{ id: 'r1', charging }] });
  expect(fixed({ chargeTo: 80 })).toEqual(fixed());
  expect(fixed({ offDock: 'onboard' })).not.toEqual(fixed());
});

describe('a robot that starts on a cable', () => {
  test('stands still at its very first start', () =>
    withRobot([], { charging: true }, async (_, program) => {
      expect(commands(program)).toEqual(['stop']);
    }));

  test('stands still at a low level, without a dock sensor', () =>
    withRobot(
      [],
      { roostDockSensor: null, battery: 25, charging: true },
      async (swarm, program) => {
        await swarm.run(MINUTE_MS);
        expect(commands(program)).toEqual(['stop']);
      },
    ));

  test.each([
    ['anything', 8000, null],
    ['anything', 6 * MINUTE_MS, null],
    ['its sensors', MINUTE_MS, { battery: null }],
    ['its current', 5000, {}],
  ])('stands still if its program does not report %s for %i ms', (_, delayMs, early) =>
    withRobot([], { charging: false }, async (swarm, program) => {
      swarm.crash('r1');
      Object.assign(program, { isSilent: early === null, extraFields: early, battery: 20 });
      await swarm.start('r1');
      await swarm.run(delayMs);
      Object.assign(program, {
        isSilent: false,
        extraFields: { charging: true, roostDockSensor: true },
      });
      await swarm.run(20_000);
      expect(commands(program)).toEqual(['stop']);
    }),
  );
});

test.each([{}, { battery: null }])(
  'with offDock: onboard, a first report with %j delays no work',
  (early) =>
    withRobot([ONBOARD], { charging: false }, async (swarm, program) => {
      swarm.crash('r1');
      program.extraFields = early;
      await swarm.start('r1');
      await swarm.run(500);
      expect(commands(program)).toEqual(['work']);
    }),
);

test('a robot whose current sensor was removed works after ten seconds', () =>
  withRobot([], { charging: false }, async (swarm, program) => {
    swarm.crash('r1');
    program.extraFields = {};
    await swarm.start('r1');
    await swarm.run(10_000);
    expect(program.orders.at(-1)?.do).toBe('work');
  }));

describe('a robot that reports roostCable', () => {
  test('stands still without current, despite offDock, a release and a low battery', () =>
    withRobot([ONBOARD], { roostCable: true, charging: false }, async (swarm, program) => {
      program.battery = 20;
      expect(await new Operator(swarm).command('r1', 'release')).toMatchObject({ status: 'error' });
      await swarm.run(MINUTE_MS);
      expect(commands(program)).toEqual(['stop']);
      program.extraFields = { roostCable: false };
      await swarm.run(10_000);
      expect(program.orders.at(-1)?.do).toBe('approach');
    }));

  test('does not leave a pad until it is unplugged', () =>
    withRobot([], { battery: 20 }, async (swarm, program) => {
      await swarm.run(MINUTE_MS);
      expect(program.orders.splice(0).at(-1)?.do).toBe('approach');
      program.extraFields = { roostCable: true, battery: 95 };
      await swarm.run(MINUTE_MS);
      expect(commands(program)).toEqual(['stop']);
      program.extraFields = { roostCable: false, battery: 95 };
      await swarm.run(10_000);
      expect(commands(program)).toContain('leave');
    }));
});
