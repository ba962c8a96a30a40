/**
 * A robot's operator alarms. Several can be active at once. Each is reported when it is raised, and
 * the robot's state shows the most severe one.
 */
import type { BodyReport } from './body.ts';
import type { GaugeProblem } from './charging/gauge.ts';

/** Most severe first. */
const CAUSES = [
  /** The robot cannot drive. */
  'fault',
  /** The robot blocks a pad. */
  'blocks',
  /** The body reports an alarm, but can drive. */
  'body',
  'battery',
  'charge',
  'dock',
  'gauge',
  'dock-signal',
] as const;

type Cause = (typeof CAUSES)[number];

/** A silent gauge is reported as an alarm of the body instead (sensors.ts). */
const GAUGE_MESSAGES: Readonly<Record<GaugeProblem | 'frozen', string | null>> = {
  silent: null,
  biased: 'jumps up on the charger and falls back afterwards, so charges end by an estimate',
  erratic: 'keeps jumping and returning',
  frozen: 'has not changed during a long time at work',
};

export class RobotAlarms {
  private readonly reasons = new Map<Cause, string>();
  private readonly robot: string;
  private readonly emit: (reason: string) => void;

  /** `robot` is the robot's id. `emit` is called once for each new alarm. */
  constructor(robot: string, emit: (reason: string) => void) {
    this.robot = robot;
    this.emit = emit;
  }

  /** The most severe alarm other than a fault, or null. */
  get shown(): string | null {
    const cause = CAUSES.find((each) => each !== 'fault' && this.reasons.has(each));
    return cause === undefined ? null : this.reasons.get(cause)!;
  }

  noteBody({ fault, alarm }: BodyReport): void {
    this.set('fault', fault);
    this.set('body', alarm);
  }

  /**
   * The robot has parked with a critical battery; `what` says what it does next. Reported once
   * until `recovered`.
   */
  parked(percent: number | null, what: string): void {
    if (this.reasons.has('battery')) return;
    const level = percent === null ? 'is critical' : `at ${Math.floor(percent)} %`;
    this.set('battery', `battery ${level}: ${this.robot} has parked and ${what}`);
  }

  recovered(): void {
    this.set('battery', null);
  }

  chargeStalled(pad: string, verdict: 'no-charge' | 'no-gain'): void {
    const what =
      verdict === 'no-charge'
        ? `no charge flows on ${pad}`
        : `charge flows on ${pad}, and the battery gauge does not rise`;
    this.set('charge', what);
  }

  charges(): void {
    this.set('charge', null);
  }

  cannotDock(pad: string): void {
    this.set('dock', `${this.robot} cannot dock at ${pad}: it misses the contacts`);
  }

  timedOut(pad: string, limitMs: number): void {
    const seconds = Math.round(limitMs / 1000);
    this.set('dock', `${this.robot} did not reach ${pad} within ${seconds} s, and was called off`);
  }

  /** `pad` is null if the robot cannot tell which pad it is on. */
  hasNoTurn(pad: string | null): void {
    if (this.reasons.has('blocks')) return;
    this.set(
      'blocks',
      `${this.robot} has docked at ${pad ?? 'a pad'} without a turn, and was told to leave`,
    );
  }

  doesNotLeave(pad: string | null): void {
    this.set('blocks', `${this.robot} was told to leave, and still blocks ${pad ?? 'a pad'}`);
  }

  /** The robot has left the pad, or has been granted the turn. */
  blocksNothing(): void {
    this.set('blocks', null);
  }

  noteGauge(problem: GaugeProblem | 'frozen' | null): void {
    const what = problem && GAUGE_MESSAGES[problem];
    this.set('gauge', what && `the battery gauge of ${this.robot} ${what}`);
  }

  noteDockSignal(isErratic: boolean): void {
    const text = `the dock signal of ${this.robot} keeps coming on for a moment while it is away`;
    this.set('dock-signal', isErratic ? text : null);
  }

  docked(): void {
    this.set('dock', null);
  }

  private set(cause: Cause, reason: string | null): void {
    const before = this.reasons.get(cause);
    if (reason === null) this.reasons.delete(cause);
    else this.reasons.set(cause, reason);
    if (reason !== null && reason !== before) this.emit(reason);
  }
}
