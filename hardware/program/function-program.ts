/**
 * Applies the docking rules to a program that consists of functions, as with `runRobot` and the
 * Python module. To Roost, the two together are an ordinary program. Any other program's commands
 * and reports pass through.
 */

import type { Docking, StepReport } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { BadField, LibraryOrder, ProgramFields, RobotFields, RobotOrder } from './messages.ts';
import type { ProgramListener } from './program.ts';
import { StepRun } from './step-run.ts';

interface FunctionPorts extends TimePorts {
  /** Sends a command to the program. */
  send(order: LibraryOrder): void;
  /** Receives a report that has changed without one from the program, never from within `obey`. */
  onChange(values: RobotFields, bad: readonly BadField[]): void;
  onNotice(text: string): void;
  onSteps?(report: StepReport): void;
}

export class FunctionProgram {
  private readonly ports: FunctionPorts;
  private readonly timer: Timer;
  private readonly warnings = new Set<string>();
  private run: StepRun | null = null;
  private bad: readonly BadField[] = [];
  private isHung = false;

  constructor(ports: FunctionPorts) {
    this.ports = ports;
    this.timer = ports.makeTimer(() => {
      if (this.run && !this.isHung) ports.onChange(this.advance(this.run), this.bad);
    });
  }

  /** Null unless the running program has reported its functions. */
  get docking(): Docking | null {
    return this.run?.docking ?? null;
  }

  obey(order: RobotOrder): void {
    const { run, ports } = this;
    if (run === null || order.do === 'report') ports.send(order);
    else {
      run.obey(order, ports.clock.nowMs());
      this.timer.set(ports.clock.nowMs());
    }
  }

  /** Listens to the program, and tells `listener` what it means to Roost. */
  translating(listener: ProgramListener<RobotFields>): ProgramListener<ProgramFields> {
    return {
      onUp: () => {
        this.lost();
        listener.onUp?.();
      },
      onReport: (values, line, bad, isAcknowledgement) =>
        listener.onReport(this.hear(values, bad), line, bad, isAcknowledgement),
      onLost: (reason, loss, crash) => {
        this.lost({ isHung: loss === 'hung' });
        listener.onLost(reason, loss, crash);
      },
    };
  }

  /** Returns what the program's report means to Roost. */
  hear({ roostMoves, ...values }: ProgramFields, bad: readonly BadField[]): RobotFields {
    const { clock, send } = this.ports;
    this.isHung = false;
    if (!roostMoves) return this.run ? {} : values;
    this.bad = bad;
    this.ports.onSteps?.(roostMoves);
    this.run ??= new StepRun(values, roostMoves, clock.nowMs(), send, (text) =>
      this.warnOnce(text),
    );
    this.run.hear(values, roostMoves, clock.nowMs());
    return this.advance(this.run);
  }

  /** Unless the program is only hung, its successor starts from what it has saved. */
  lost({ isHung = false } = {}): void {
    this.isHung = isHung;
    if (!isHung) this.run = null;
    this.timer.set(null);
  }

  private advance(run: StepRun): RobotFields {
    const nowMs = this.ports.clock.nowMs();
    run.advance(nowMs);
    const dueMs = run.docking.dueMs(nowMs);
    this.timer.set(Number.isFinite(dueMs) ? dueMs : null);
    return run.report(nowMs);
  }

  private warnOnce(text: string): void {
    if (!this.warnings.has(text)) this.ports.onNotice(text);
    this.warnings.add(text);
  }
}
