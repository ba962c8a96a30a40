/** Notes a report of the body: filters it, and passes it to each part that follows the body. */
import type { MemberInput } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import type { Activity } from '../battery/rates.ts';
import type { BodyCommand, BodyReport } from '../body.ts';
import type { Step, View } from '../member/step.ts';
import type { Phase } from '../status.ts';
import type { BatteryMemory } from './battery-memory.ts';
import type { Cable } from './cable.ts';
import type { ChargeSession } from './charge-session.ts';
import type { CorridorRoute } from './corridor-route.ts';
import type { StateView } from './current-state.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { LiveSituation } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import type { RobotMotion } from './robot-motion.ts';
import type { Sensors } from './sensors.ts';

interface Parts {
  readonly step: Step;
  readonly current: StateView;
  readonly sensors: Sensors;
  readonly cable: Cable;
  readonly doubt: DockDoubt;
  readonly situation: LiveSituation;
  readonly occupancy: View<Occupancy, 'pad' | 'update' | 'suspect'>;
  readonly motion: View<
    RobotMotion,
    'lastCommand' | 'boundFor' | 'isWorking' | 'deadline' | 'noteReport'
  >;
  readonly route: Pick<CorridorRoute, 'standsOn'>;
  readonly session: Pick<ChargeSession, 'observe'>;
  readonly memory: Pick<BatteryMemory, 'save' | 'forget'>;
  readonly alarms: Pick<ActiveAlarms, 'set' | 'noteBody'>;
}

export class Perception {
  /** The body's last report, before `doubt` has corrected it. */
  report: BodyReport;
  /** The body has not been clear of the pads since the previous incarnation. */
  isOnPadSinceStart = false;
  /** The body has only guessed that it is clear. */
  private isClearByGuess = false;
  /** When the battery must be read again although the gauge has not moved. */
  private rereadAtMs = Number.POSITIVE_INFINITY;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
    this.report = parts.sensors.raw;
  }

  /** When the same report must be noted again. */
  get dueMs(): number {
    const { sensors, cable, doubt } = this.parts;
    return Math.min(sensors.dueMs, cable.dueMs, doubt.dueMs, this.rereadAtMs);
  }

  /** Notes the report with which the robot was created. */
  start(isClearByGuess: boolean): void {
    this.isClearByGuess = isClearByGuess;
    this.note(this.report);
    this.isOnPadSinceStart = this.parts.sensors.filtered.place !== 'away';
  }

  note(given: BodyReport): void {
    const { sensors, doubt, situation, memory, alarms } = this.parts;
    this.report = given;
    const raw = doubt.correct(given);
    if (situation.battery.hasSimulationEnded(raw)) memory.forget();
    this.followPlace(raw);
    this.explainCurrent();
    this.followBattery();
    alarms.noteBody(raw);
    alarms.set('signal', sensors.isDockErratic ? 'dock-signal-erratic' : null);
    situation.refresh();
  }

  /** The news for the protocol if the body is clear, or sure of that, for the first time. */
  takeDeparture(): MemberInput | null {
    const { sensors, doubt } = this.parts;
    const { place, isPlaceGuessed: isGuessed = false } = sensors.filtered;
    if (place !== 'away' || doubt.isOpen) return null;
    const isConfirmed = this.isClearByGuess && !isGuessed && this.report.place === 'away';
    if (!this.isOnPadSinceStart && !isConfirmed) return null;
    this.isOnPadSinceStart = false;
    this.isClearByGuess = isGuessed;
    return { type: 'off-pad', isGuessed };
  }

  private followPlace(raw: BodyReport): void {
    const { step, current, sensors, situation, occupancy, motion, route } = this.parts;
    const { filtered: before, raw: rawBefore } = sensors;
    // A stuck or faulty robot may be carried to any pad, and one `away` does not show that it was.
    const isCarried = current.phase === 'fault' || motion.deadline.repeats > 0;
    const isLeaseEnding = current.turn?.lease === 'ending' && !isCarried;
    const { criticalBelow } = situation.levels;
    sensors.update(raw, motion.lastCommand.do, isLeaseEnding, step.nowMs, criticalBelow);
    occupancy.update(sensors, isCarried ? null : motion.boundFor, step.nowMs);
    if (sensors.filtered.place === 'docked') route.standsOn(occupancy.pad);
    motion.noteReport(before, rawBefore);
  }

  private explainCurrent(): void {
    const { step, sensors, cable, doubt, occupancy, motion } = this.parts;
    const raw = this.report;
    // The battery level refutes a stuck signal after a departure as it does anywhere else.
    const seen = doubt.withholdsAway
      ? { raw, filtered: { ...sensors.filtered, place: raw.place }, wasDocked: false }
      : sensors;
    cable.update(seen, motion.isWorking, step.nowMs);
    doubt.update(raw);
    occupancy.suspect(doubt.pads);
  }

  private followBattery(): void {
    const { step, current, sensors, cable, situation, motion, session, memory, alarms } =
      this.parts;
    const activity = activityOf(sensors.filtered, current.phase, motion.lastCommand.do);
    session.observe(cable.isAttached ? null : activity);
    situation.observeLevel();
    this.rereadAtMs = situation.battery.nextPointMs(step.nowMs);
    if (!situation.isCritical || cable.isAttached) alarms.set('battery', null);
    memory.save();
  }
}

/** Classifies the battery's load. `lastCommand` is the last command sent to the body. */
function activityOf(
  { place, charging, activity }: BodyReport,
  phase: Phase,
  lastCommand: BodyCommand['do'],
): Activity {
  if (place === 'docked') return phase === 'charging' && charging !== false ? 'charging' : null;
  if (place !== 'away') return null;
  if (lastCommand === 'work') return activity === 'idle' ? null : 'working';
  const isResting = lastCommand === 'wait' || (lastCommand === 'stop' && phase !== 'fault');
  return isResting ? 'resting' : null;
}
