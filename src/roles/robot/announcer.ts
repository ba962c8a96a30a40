/** Announces what a robot has decided: hints for the other robots, and alarms for people. */
import { type Member, memberId } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import type { BatteryAlarms } from '../battery/battery-alarms.ts';
import { prospectInQueue } from '../decisions/leave.ts';
import type { MembershipAlarm } from '../member/membership-alarm.ts';
import type { View } from '../member/step.ts';
import type { HintSender } from '../queue/hints.ts';
import type { Prospect } from '../queue/outlook.ts';
import type { Bystanders } from './bystanders.ts';
import type { Cable } from './cable.ts';
import type { ChargeSession } from './charge-session.ts';
import type { StateView } from './current-state.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { SituationView } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import type { RobotMotion } from './robot-motion.ts';
import type { Sensors } from './sensors.ts';
import type { Way } from './way.ts';

interface Parts {
  readonly member: Member;
  readonly current: StateView;
  readonly situation: SituationView;
  readonly sensors: View<Sensors, 'raw'>;
  readonly cable: View<Cable, 'needsAlarm'>;
  readonly doubt: View<DockDoubt, 'isOpen' | 'needsAnswer'>;
  readonly occupancy: View<Occupancy, 'blocked'>;
  readonly session: View<ChargeSession, 'plan'>;
  readonly motion: View<RobotMotion, 'lastCommand'>;
  readonly way: View<Way, 'isUnmadeAtRest'>;
  readonly hints: HintSender;
  readonly bystanders: Bystanders;
  readonly alarms: ActiveAlarms;
  readonly batteryAlarms: BatteryAlarms;
  readonly membershipAlarm: MembershipAlarm;
}

export class Announcer {
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** When an alarm or a forecast needs a fresh reading of the body. */
  get dueMs(): number {
    const { batteryAlarms, hints, membershipAlarm } = this.parts;
    return Math.min(batteryAlarms.dueMs, hints.forecastDueMs, membershipAlarm.dueMs);
  }

  announce(nowMs: number): void {
    const { member, situation, motion, alarms, batteryAlarms, membershipAlarm } = this.parts;
    this.announceWay(nowMs);
    this.sendWaiting(nowMs);
    this.sendForecast(nowMs);
    batteryAlarms.update(situation.report, motion.lastCommand.do === 'work', nowMs);
    this.updateCableAlarm();
    membershipAlarm.update(nowMs);
    alarms.noteMember(member);
  }

  sendWaiting(nowMs: number): void {
    const { current, hints } = this.parts;
    const { request, phase } = current;
    const pads = request ? [request.pad, request.second].filter((pad) => pad !== null) : [];
    hints.waiting(pads, phase, nowMs);
  }

  private announceWay(nowMs: number): void {
    const { member, current, situation, way, bystanders, alarms } = this.parts;
    alarms.set('way', situation.report.way === 'failed' ? 'cannot-make-way' : null);
    if (current.isFinished) bystanders.end();
    else bystanders.update(alarms.isObstructed, way.isUnmadeAtRest, nowMs);
    alarms.noteBystanders(bystanders.resting.map((robot) => memberId(member.facts.roster, robot)));
  }

  private sendForecast(nowMs: number): void {
    const { current, situation, session, hints } = this.parts;
    const { phase, request, turn, isFinished } = current;
    const pad = phase === 'charging' ? turn!.pad : phase === 'waiting' ? request!.pad : null;
    const outlook = pad === null || isFinished ? null : situation.outlookOf(pad);
    const rivals = outlook ? outlook.queue.length + (outlook.occupant ? 1 : 0) : 0;
    const leavesAtMs = session.plan?.expectedAtMs ?? null;
    let own: Prospect | null = null;
    if (rivals > 0 && phase === 'waiting') own = prospectInQueue(situation, outlook!);
    else if (rivals > 0 && leavesAtMs !== null)
      own = { lastsMs: null, needsMs: leavesAtMs - outlook!.atMs };
    hints.forecast(own, phase === 'charging', rivals, nowMs);
  }

  private updateCableAlarm(): void {
    const { sensors, cable, doubt, occupancy, alarms } = this.parts;
    // A body that knows its pose raises the same alarm, with more detail.
    const isReported = sensors.raw.alarmCode === 'charging-off-dock';
    const isOnCable = cable.needsAlarm && !isReported && !doubt.isOpen;
    if (doubt.needsAnswer) {
      const pads = occupancy.blocked;
      alarms.set('cable', 'may-be-on-pad', pads.length === 1 ? pads[0] : null);
    } else alarms.set('cable', isOnCable ? 'charging-off-dock' : null);
  }
}
