/** Speaks the program protocol for a `Robot`. */

import type { BadField, RobotFields, RobotOrder } from '../../hardware/program/messages.ts';
import { Reported } from '../../hardware/program/reported.ts';
import type { DockState } from '../../src/roles/index.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import { fullReport } from './reports.ts';
import type { Robot } from './robot.ts';
import { Session, type SessionPorts } from './session.ts';

export class ProgramSession extends Session<RobotOrder> {
  private readonly robot: Robot;
  private readonly clock: Clock;
  private readonly reported = new Reported<RobotFields>();
  private place: DockState = 'away';
  /** Until its first move, a restarted program's `away` is only a guess. */
  private hasMoved = false;

  constructor(robot: Robot, ports: SessionPorts) {
    super(ports.write);
    this.clock = ports.clock;
    this.robot = robot;
    robot.reportTo(this);
  }

  hear(values: RobotFields, bad: readonly BadField[] = []): void {
    const pad = values.place === 'away' && this.reported.values.pad ? { pad: null } : {};
    this.reported.update({ ...values, ...pad }, bad, this.clock.nowMs());
    this.place = values.place ?? this.place;
    this.report();
  }

  obey(order: RobotOrder): void {
    // A repeated `leave` may have crossed the report that the robot is clear.
    const isDone = order.do === 'leave' && !order.undock && this.place === 'away' && this.hasMoved;
    if (!isDone && (order.do === 'approach' || order.do === 'leave')) {
      this.place = order.do === 'approach' ? 'approaching' : 'leaving';
      this.hasMoved = true;
    }
    if (!isDone) this.robot.obey(order);
    this.report({ isAsked: isDone || order.do === 'report' });
  }

  end(): void {
    this.obey({ do: 'stop' });
  }

  protected state(): RobotFields {
    return { ...fullReport(this.reported, this.clock.nowMs()), place: this.place };
  }
}
