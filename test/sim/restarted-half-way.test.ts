/** The process of a robot restarts on its way to a pad: it gets out of the way of the next one before it does anything else. */
import { expect, test } from 'vitest';
import { RobotBody } from '../../sim/world/body.ts';
import type { BodyCommand } from '../../src/roles/body.ts';
import { makeStage } from './stage.ts';

const levels = { speed: 1, batteryPercent: 34, requestBelow: 35, chargeTo: 90 };

/** After a restart a board knows no more than whether its dock contact is closed. */
class Body extends RobotBody {
  commanded: BodyCommand['do'][] = [];
  private isNew = false;
  override report() {
    const report = super.report();
    return this.isNew && this.onPad === null ? { ...report, place: 'away' as const } : report;
  }
  override command(command: BodyCommand) {
    this.commanded.push(command.do);
    super.command(command);
  }
  override halt() {
    super.halt();
    this.isNew = true;
    this.commanded = [];
  }
}

test('a robot that was on its way to a pad gets out of the way first', () => {
  const { swarm, run } = makeStage({ speed: 1, makeBody: (host) => new Body(host, levels) });
  const find = () => swarm.robots.find(({ body }) => body?.report().place === 'approaching');
  while (!find()) run(1000);
  const robot = find()!;
  run(20_000);
  robot.crash('fault', false);
  run(3000);
  robot.start();
  run(10_000);
  expect((robot.body as Body).commanded[0]).toBe('leave');
});
