/** A robot's state, for telemetry. */
import type { Member } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import { describeMember, type MemberStatus, statusFields } from '../member/describe.ts';
import type { View } from '../member/step.ts';
import type { WaitStatus } from '../queue/wait-status.ts';
import type { RequestBook } from '../requests/request-book.ts';
import { type AvailabilityParts, availabilityOf } from './availability.ts';
import type { BatteryMemory } from './battery-memory.ts';
import type { ChargeSession } from './charge-session.ts';
import type { RobotMotion } from './robot-motion.ts';

type Parts = AvailabilityParts & {
  readonly member: Member;
  readonly book: View<RequestBook, 'describe'>;
  readonly session: View<ChargeSession, 'waitsFor' | 'plan'>;
  readonly memory: View<BatteryMemory, 'saved'>;
  readonly motion: View<RobotMotion, 'lastCommand'>;
  readonly waitStatus: View<WaitStatus, 'current'>;
  readonly alarms: View<ActiveAlarms, 'describe'>;
};

export function describeRobot(parts: Parts, nowMs: number): MemberStatus {
  const { member, current, situation, hold, parking, record, motion, alarms } = parts;
  const { phase, request, restReason } = current;
  const { batteryPercent: battery, place, charging } = situation.report;
  const { waitsFor } = parts.session;
  const wait = parts.waitStatus.current;
  const requests = parts.book.describe(nowMs);
  return statusFields({
    phase,
    battery,
    place,
    charging,
    ...alarms.describe(situation.report),
    held: hold.isOn,
    ...(hold.isDisabled && { disabled: true }),
    ...availabilityOf(parts, nowMs),
    ...(requests.length > 0 && { requests }),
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
