/** Speaks the program protocol for a `Robot`, whose member runs in another process. */

import type { BadField, RobotFields, RobotOrder } from '../../hardware/program/messages.ts';
import { joinProblems, Reported } from '../../hardware/program/reported.ts';
import type { DockState } from '../../src/roles/index.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import type { Robot } from './robot.ts';

interface SessionPorts {
  readonly clock: Clock;
  write(line: string): void;
}

export class ProgramSession {
  private readonly ports: SessionPorts;
  private readonly reported = new Reported<RobotFields>();
  private say: (order: RobotOrder) => void = () => {};
  private place: DockState = 'away';
  /** Until its first move, a restarted program's `away` is only a guess. */
  private hasMoved = false;
  /** Null until `open`. */
  private lastLine: string | null = null;

  constructor(robot: Robot, ports: SessionPorts) {
    this.ports = ports;
    robot.createBody((say) => {
      this.say = say;
      return this;
    });
  }

  /** Sends the first report. Call it once the contacts have been read. */
  open(): void {
    this.lastLine = '';
    this.report();
  }

  hear(values: RobotFields, bad: readonly BadField[] = []): void {
    const pad = values.place === 'away' && this.reported.values.pad ? { pad: null } : {};
    this.reported.update({ ...values, ...pad }, bad, this.ports.clock.nowMs());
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
    if (!isDone) this.say(order);
    this.report({ isAsked: isDone || order.do === 'report' });
  }

  private report({ isAsked = false } = {}): void {
    const { reported, ports, place } = this;
    const line = JSON.stringify({
      ...Object.fromEntries(reported.badFields.map(({ key }) => [key, null])),
      ...reported.values,
      alarm: joinProblems([...reported.problems(ports.clock.nowMs()), reported.values.alarm]),
      place,
    });
    if (this.lastLine === null || (line === this.lastLine && !isAsked)) return;
    this.lastLine = line;
    ports.write(`${line}\n`);
  }
}
