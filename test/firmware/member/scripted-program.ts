/** A robot's program in a virtual swarm. It docks and leaves in one second. */

import { ownRobotPorts } from '../../../firmware/body/context.ts';
import type { MakeBody } from '../../../firmware/body/open-body.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { DockState } from '../../../src/roles/index.ts';

const STEP_MS = 100;

export class ScriptedProgram {
  /** The commands since the program last started. */
  orders: RobotOrder[] = [];
  battery = 50;
  /** The time to charge one point. Using it takes ten times as long. */
  pointMs = 2000;
  extraFields: RobotFields = {};
  isSilent = false;
  private body: OwnRobot | null = null;

  readonly makeBody: MakeBody = (context, feed) => {
    const ports = ownRobotPorts(context, (report) => feed({ type: 'body', report }));
    let place: DockState = 'away';
    const arrival = ports.makeTimer(() => {
      place = place === 'approaching' ? 'docked' : 'away';
    });
    const obey = (order: RobotOrder): void => {
      this.orders.push(order);
      if (order.do !== 'approach' && order.do !== 'leave') return;
      place = order.do === 'approach' ? 'approaching' : 'leaving';
      arrival.set(ports.clock.nowMs() + 1000);
    };
    const body = new OwnRobot(ports, obey, 'no program yet');
    const step = (): void => {
      const change = ((place === 'docked' ? 1 : -0.1) * STEP_MS) / this.pointMs;
      this.battery = Math.min(100, this.battery + change);
      if (!this.isSilent) body.hear({ place, battery: this.battery, ...this.extraFields });
      timer.set(ports.clock.nowMs() + STEP_MS);
    };
    const timer = ports.makeTimer(step);
    this.orders = [];
    this.body = body;
    step();
    return body;
  };

  /** The member keeps running. */
  restart(): void {
    this.orders = [];
    this.body!.lost('the program has exited', 'ended');
  }
}
