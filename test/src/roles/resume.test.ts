/** A charge that is interrupted resumes, whatever the battery says by then. */
import { expect, it } from 'vitest';
import { LAN } from '../protocol/stage.ts';
import { RobotActor } from './stage.ts';

const OFF_THE_PAD = { place: 'away', charging: null } as const;
const lastPhase = (robot: RobotActor) => robot.take(/^phase/).at(-1);

it('a charge resumes after its lease was not renewed', () => {
  const robot = RobotActor.charging()
    .body({ batteryPercent: 70 })
    .wait(LAN.leaseMs - 100);
  expect(lastPhase(robot.body(OFF_THE_PAD))).toBe('phase requesting 70');
});

it('a charge resumes after the process was frozen beyond its lease', () => {
  const robot = RobotActor.charging().body({ batteryPercent: 70 });
  robot.now += 10 * LAN.leaseMs;
  expect(lastPhase(robot.body({}).body(OFF_THE_PAD))).toBe('phase requesting 70');
});

it('a charge resumes after a restart on the pad, unless the battery is full', () => {
  const phases = [70, 90].map((batteryPercent) =>
    lastPhase(new RobotActor({ place: 'docked', batteryPercent }).body(OFF_THE_PAD)),
  );
  expect(phases).toEqual(['phase requesting 70', 'phase working 90']);
});

it('a charge does not resume if an operator has put the robot on hold meanwhile', () => {
  const robot = RobotActor.charging()
    .body({ batteryPercent: 70 })
    .wait(LAN.leaseMs - 100);
  robot.command('hold').body(OFF_THE_PAD).command('resume');
  expect(robot.take(/^> (exit|enter)|^phase/).slice(-2)).toEqual([
    'phase working 70',
    '> exit pad=0 fence=(5,11)',
  ]);
});

it('and a robot does not blame the pad for the time in which its controller does not answer', () => {
  const robot = RobotActor.charging()
    .wait(LAN.leaseMs / 3 + 1)
    .renew(180_000);
  robot.body({ charging: false }).wait(150_000);
  expect(robot.take(/^phase|no charge/)).toEqual([]);
  for (let renewals = 0; renewals < 7; renewals += 1) robot.renew(180_000).wait(10_000);
  expect(robot.take(/^phase/)).toEqual(['phase leaving 30']);
});
