/**
 * A robot's operator alarms. Several can be active at once. Each is reported when it is raised, and
 * the robot's state shows the most severe one.
 */
import {
  type Alarm,
  type AlarmCode,
  type MemberIndex,
  memberId,
  type PadIndex,
  type Roster,
} from '../protocol/index.ts';
import { alarmOf, type BodyReport, faultOf, withCode } from './body.ts';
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
const GAUGE_ALARMS: Readonly<Record<GaugeProblem | 'frozen', readonly [AlarmCode, string] | null>> =
  {
    silent: null,
    biased: ['gauge-biased', 'reads too high on the charger, so charging time is estimated'],
    erratic: ['gauge-erratic', 'is giving erratic readings'],
    frozen: ['gauge-frozen', 'has not changed during a long period of work'],
  };

interface RobotAlarm extends Alarm {
  /** The pad that the alarm is about. */
  readonly pad?: PadIndex;
}

export class RobotAlarms {
  private readonly active = new Map<Cause, RobotAlarm>();
  private readonly roster: Roster;
  private readonly robot: string;
  private readonly emit: (alarm: RobotAlarm) => void;

  /** `emit` is called once for each new alarm. */
  constructor(roster: Roster, self: MemberIndex, emit: (alarm: RobotAlarm) => void) {
    this.roster = roster;
    this.robot = memberId(roster, self);
    this.emit = emit;
  }

  /** The most severe alarm other than a fault, or null. */
  get shown(): RobotAlarm | null {
    const cause = CAUSES.find((each) => each !== 'fault' && this.active.has(each));
    return cause === undefined ? null : this.active.get(cause)!;
  }

  noteBody(report: BodyReport): void {
    this.set('fault', faultOf(report));
    this.set('body', alarmOf(report));
  }

  /**
   * The robot has parked with a critical battery; `what` says what it does next. Reported once
   * until `recovered`.
   */
  parked(percent: number | null, what: string): void {
    if (this.active.has('battery')) return;
    const level = percent === null ? 'is critical' : `at ${Math.floor(percent)} %`;
    const reason = `battery ${level}: ${this.robot} has parked and ${what}`;
    this.set('battery', { code: 'battery-critical', reason });
  }

  recovered(): void {
    this.set('battery', null);
  }

  chargeStalled(pad: PadIndex, verdict: 'no-charge' | 'no-gain'): void {
    const name = this.nameOf(pad);
    const alarm =
      verdict === 'no-charge'
        ? about(
            pad,
            'no-charge',
            `no charge flows on ${name}; check the contacts, fuse and charger`,
          )
        : about(
            pad,
            'gauge-not-rising',
            `current is flowing on ${name}, but the battery gauge does not rise`,
          );
    this.set('charge', alarm);
  }

  charges(): void {
    this.set('charge', null);
  }

  cannotDock(pad: PadIndex): void {
    const reason = `${this.robot} cannot dock at ${this.nameOf(pad)}: it misses the contacts`;
    this.set('dock', about(pad, 'dock-missed', reason));
  }

  timedOut(pad: PadIndex, limitMs: number): void {
    const seconds = Math.round(limitMs / 1000);
    const reason = `${this.robot} did not reach ${this.nameOf(pad)} within ${seconds} s, so its turn was canceled`;
    this.set('dock', about(pad, 'approach-timeout', reason));
  }

  /** `pad` is null if the robot cannot tell which pad it is on. */
  hasNoTurn(pad: PadIndex | null): void {
    if (this.active.has('blocks')) return;
    const reason = `${this.robot} docked at ${this.nameOf(pad)} out of turn and was told to leave`;
    this.set('blocks', about(pad, 'docked-out-of-turn', reason));
  }

  doesNotLeave(pad: PadIndex | null): void {
    const reason = `${this.robot} was told to leave, but is still blocking ${this.nameOf(pad)}`;
    this.set('blocks', about(pad, 'blocking-pad', reason));
  }

  blocksNothing(): void {
    this.set('blocks', null);
  }

  noteGauge(problem: GaugeProblem | 'frozen' | null): void {
    const found = problem && GAUGE_ALARMS[problem];
    this.set(
      'gauge',
      found && withCode(found[0], `the battery gauge of ${this.robot} ${found[1]}`),
    );
  }

  noteDockSignal(isErratic: boolean): void {
    const reason = `the dock sensor of ${this.robot} keeps triggering while the robot is not docked`;
    this.set('dock-signal', isErratic ? { code: 'dock-signal-erratic', reason } : null);
  }

  docked(): void {
    this.set('blocks', null);
    this.set('dock', null);
  }

  private nameOf(pad: PadIndex | null): string {
    return pad === null ? 'a pad' : this.roster.pads[pad]!.id;
  }

  private set(cause: Cause, alarm: RobotAlarm | null): void {
    const before = this.active.get(cause);
    if (alarm === null) this.active.delete(cause);
    else this.active.set(cause, alarm);
    if (alarm !== null && alarm.reason !== before?.reason) this.emit(alarm);
  }
}

function about(pad: PadIndex | null, code: AlarmCode, reason: string): RobotAlarm {
  return pad === null ? { code, reason } : { code, reason, pad };
}
