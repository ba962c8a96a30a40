/** The pad behind `joinSwarmAsPad`: passes power commands to the program, and its reports to the member. */

import type { BadField, PadFields, PadOrder } from '../../hardware/program/messages.ts';
import { parsePadReport } from '../../hardware/program/read-report.ts';
import { Reported } from '../../hardware/program/reported.ts';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { JoinEnd, JoinedMember } from './member-link.ts';
import { readReport, throwIfMistake } from './reports.ts';
import { Session } from './session.ts';
import { SilenceWatch } from './silence-watch.ts';

/** Whether power may flow, and for how long unless the command is renewed. */
export type Power = { readonly on: true; readonly forMs: number } | { readonly on: false };

export interface SwarmPad {
  /** Reports what has changed. Valid fields count even if a TypeError is thrown for another. */
  report(values: PadFields): void;
  /**
   * `turn` switches the power. Hardware that switches off automatically after `forMs` stays safe if
   * this process dies.
   */
  onPower(turn: (power: Power) => void): void;
  /** Resolves when the pad has left the swarm, whether or not `close` was called. */
  readonly ended: Promise<JoinEnd>;
  /** Switches the power off first. */
  close(): Promise<void>;
}

interface PadPorts extends TimePorts {
  write(line: string): void;
  warn(text: string): void;
}

export class PadSession extends Session<PadOrder> {
  private readonly warn: (text: string) => void;
  private readonly reported = new Reported<PadFields>();
  private readonly watch: SilenceWatch;
  private power: Power = { on: false };
  private turn: (power: Power) => void = () => {};

  constructor(ports: PadPorts) {
    super(ports.write);
    this.warn = ports.warn;
    this.watch = new SilenceWatch('contact', ports, (field) => this.hear({}, [field]));
  }

  joined({ ended, close }: JoinedMember): SwarmPad {
    return {
      ended,
      close,
      report: (given) => {
        const { values, bad } = readReport(parsePadReport, given);
        this.watch.hear(values);
        this.hear(values, bad);
        throwIfMistake(bad);
      },
      onPower: (turn) => {
        this.turn = turn;
        turn(this.power);
      },
    };
  }

  obey(order: PadOrder): void {
    if (order.do === 'report') this.report({ isAsked: true });
    else this.switch(order.on ? { on: true, forMs: order.forMs } : { on: false });
  }

  end(): void {
    this.switch({ on: false });
    this.watch.close();
  }

  protected state(): object {
    return {
      // The member keeps these from the program's previous run.
      fault: null,
      alarm: null,
      ...this.reported.values,
      // The member must see an invalid value: null means no sensor, and would free an occupied pad.
      ...(this.reported.isBad('contact') && { contact: 'unknown' }),
    };
  }

  private switch(power: Power): void {
    this.power = power;
    this.watch.commanded(power.on ? 'on' : 'off');
    // The handler runs in a microtask, outside the line reader, because it may throw.
    queueMicrotask(() => this.turn(power));
  }

  private hear(values: PadFields, bad: readonly BadField[]): void {
    for (const { key, what, fix } of bad)
      if (!this.reported.isBad(key as keyof PadFields)) this.warn(`report: ${what}; ${fix}`);
    this.reported.update(values, bad);
    this.report();
  }
}
