/** A robot's state, for telemetry. */
import type { Member } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import { describeMember, type MemberStatus, statusFields } from '../member/describe.ts';
import type { View } from '../member/step.ts';
import type { WaitStatus } from '../queue/wait-status.ts';
import type { BatteryMemory } from './battery-memory.ts';
import type { ChargeSession } from './charge-session.ts';
import type { StateView } from './current-state.ts';
import type { Hold } from './hold.ts';
import type { LiveSituation } from './live-situation.ts';
import type { Parking } from './parking.ts';
import type { RobotMotion } from './robot-motion.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts {
  readonly member: Member;
  readonly current: StateView;
  readonly situation: View<LiveSituation, 'report' | 'battery' | 'levels' | 'outlookOf'>;
  readonly hold: View<Hold, 'isOn' | 'isDisabled'>;
  readonly parking: View<Parking, 'by'>;
  readonly record: View<TurnRecord, 'isOnStandby'>;
  readonly session: View<ChargeSession, 'waitsFor' | 'plan'>;
  readonly memory: View<BatteryMemory, 'saved'>;
  readonly motion: View<RobotMotion, 'lastCommand'>;
  readonly waitStatus: View<WaitStatus, 'current'>;
  readonly alarms: View<ActiveAlarms, 'describe'>;
}

export function describeRobot(parts: Parts, nowMs: number): MemberStatus {
  const { member, current, situation, hold, parking, record, motion, alarms } = parts;
  const { phase, request, restReason } = current;
  const { batteryPercent: battery, place, charging } = situation.report;
  const { waitsFor } = parts.session;
  const wait = parts.waitStatus.current;
  return statusFields({
    phase,
    battery,
    place,
    charging,
    ...alarms.describe(situation.report),
    held: hold.isOn,
    ...(hold.isDisabled && { disabled: true }),
    ...describeBattery(parts, nowMs),
    ...(request && restReason && { restReason }),
    ...(parking.by && { parkedBy: parking.by }),
    ...(waitsFor && { waitsFor }),
    ...(phase === 'charging' && record.isOnStandby && { standby: true }),
    ...(request && motion.lastCommand.do === 'work' && { working: true }),
    ...(wait && { waiting: { ...wait, pad: member.padId(wait.pad) } }),
    ...describeMember(member, (pad) => {
      const { queue, before } = situation.outlookOf(pad);
      const others = queue.map(({ robot }) => robot);
      return pad === wait?.pad ? others.toSpliced(before, 0, member.facts.self) : others;
    }),
  });
}

/** The list of public names is derived from the inferred type. */
function describeBattery({ current, situation, record, session, memory }: Parts, nowMs: number) {
  const { facts } = situation.battery;
  const isCharging = current.phase === 'charging' && !record.isOnStandby;
  const leftMs = (session.plan?.expectedAtMs ?? nowMs) - nowMs;
  return {
    ...memory.saved?.battery.times(situation.levels.emptyAt),
    ...(Object.keys(facts).length > 0 && { batteryFacts: facts }),
    ...(isCharging && leftMs > 0 && { chargeSecondsLeft: Math.ceil(leftMs / 1000) }),
  };
}
