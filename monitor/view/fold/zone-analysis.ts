/**
 * What keeps each pad of a zone from serving robots, and what that means for them. An analysis is
 * valid for one evaluation, and computes nothing until an alarm needs it.
 */

import { type AlarmId, alarmId } from '../alarm-records.ts';
import { ON_PAD_CODES, STRANDED_CODES } from '../alarm-traits.ts';
import { compareIds, formatList } from '../format.ts';
import { isPassive, robotsAccept } from '../guards.ts';
import { isStrandedAtPad } from '../members.ts';
import type { AlarmContext, RobotRules, ZoneRules } from './condition.ts';
import { type Member, nameOf, type PadFacts, type RobotFacts, type ZoneFacts } from './facts.ts';
import { downSinceMs, wasHeard } from './presence.ts';
import { lastOccupantOf } from './stays.ts';
import { alarmOf, deadPadOf, faultOrAlarmIds } from './take-alarms.ts';

export interface Obstacle {
  /** The alarms that may report it. */
  readonly causes: readonly AlarmId[];
  /** A clause: `p1 is offline`. */
  readonly text: string;
  /** The pad or corridor that an operator has taken out of service, if that is the obstacle. */
  readonly closed?: PadFacts;
  /** The robot that is in the way, if that is the obstacle. */
  readonly robot?: RobotFacts;
}

export class ZoneAnalysis {
  /** With these two, the analysis is the subject of its zone's alarms. */
  readonly kind = 'zones';
  readonly id: string;
  readonly context: AlarmContext;
  /** Null for members whose zone is not known yet. */
  readonly zone: ZoneFacts | null;
  readonly rules: ZoneRules | undefined;
  private members: {
    readonly robots: RobotFacts[];
    /** The members, and running robots that are none, which can still be in the way. */
    readonly bodies: RobotFacts[];
    readonly pads: PadFacts[];
  } | null = null;
  private unchargedRobots: RobotFacts[] | null = null;
  private unheardRobots: RobotFacts[] | null = null;
  private hidden: Member[] | null = null;
  private obstacles: Map<PadFacts, Obstacle | null> | null = null;

  constructor(zone: ZoneFacts | null, context: AlarmContext) {
    this.context = context;
    this.zone = zone;
    this.id = zone?.id ?? '';
    this.rules = zone ? context.rules?.get(zone.id) : undefined;
  }

  /** The robots that belong to the swarm, by id. */
  get robots(): readonly RobotFacts[] {
    return this.sorted().robots;
  }

  /** The pads and corridors that are not retired, by id. */
  get pads(): readonly PadFacts[] {
    return this.sorted().pads;
  }

  /** ` in zone east`, or nothing if the swarm has only one zone. */
  get where(): string {
    return this.zone && this.context.registry.zones.size > 1 ? ` in zone ${this.zone.id}` : '';
  }

  /** Whether a member can be offline and still take part in charging. */
  mayStillRun({ id, stopped }: Member): boolean {
    const hasOtherLink = this.context.outlastTelemetry?.has(this.zone?.id ?? '') ?? false;
    return stopped === null && (hasOtherLink || id === this.rules?.gateway);
  }

  /** The robots that got no charge on some pad. Cheap, because every evaluation needs it. */
  get uncharged(): readonly RobotFacts[] {
    this.unchargedRobots ??= this.robotsWith(deadPadOf);
    return this.unchargedRobots;
  }

  /** The robots of the swarm file without current data, by id. */
  get unheard(): readonly RobotFacts[] {
    this.unheardRobots ??= this.robotsWith(
      (one) => one.expected && one.member && !this.hasCurrentData(one),
    );
    return this.unheardRobots;
  }

  /** Whether the member was heard on this connection, or is online with a recent retained state. */
  hasCurrentData({ signAtMs, recentAtMs, online }: Member): boolean {
    if (signAtMs !== null && signAtMs >= this.context.broker.sinceMs) return true;
    return online === true && recentAtMs !== null;
  }

  get behindGateway(): readonly Member[] {
    this.hidden ??= [...this.robots, ...this.pads].filter(({ isBehindGateway }) => isBehindGateway);
    return this.hidden;
  }

  /** The robots that count in a majority. Visitors do not. */
  get voters(): RobotFacts[] {
    const roster = this.zone?.roster;
    if (roster) return this.robots.filter(({ id }) => roster.has(id));
    const listed = this.robots.filter(({ expected }) => expected);
    return listed.length > 0 ? listed : [...this.robots];
  }

  /** The voters that are down, the latest first, if the others are no majority. Otherwise empty. */
  get missingVoters(): RobotFacts[] {
    const { voters } = this;
    const down = voters.filter((one) => one.isDown);
    if (down.length * 2 < voters.length) return [];
    return down.sort((one, other) => (downSinceMs(other) ?? 0) - (downSinceMs(one) ?? 0));
  }

  /** Whether all robots run, and hold the hub's mandate to admit to this pad without it. */
  admitsWithoutController({ id }: PadFacts): boolean {
    const { voters } = this;
    const holdsMandate = ({ pads }: RobotFacts): boolean =>
      pads.some(({ pad, needsController }) => pad === id && needsController === false);
    return voters.length > 0 && voters.every((robot) => !robot.isDown && holdsMandate(robot));
  }

  /** Whether a missing leader keeps this member from charging. */
  needsLeader(member: Member): boolean {
    if (member.kind === 'pads') return false;
    // Without the swarm file, any corridor may lead to a pad.
    const wayTo = (pad: PadFacts): PadFacts[] =>
      this.rules ? this.corridorsTo(pad) : this.pads.filter(({ corridor }) => corridor);
    const isGuarded = (pad: PadFacts): boolean => [pad, ...wayTo(pad)].some(isPassive);
    const pad = this.context.registry.pads.get(awaited(member) ?? '');
    if (pad && isGuarded(pad)) return true;
    const pads = this.padsOf(member);
    return pads.some(isGuarded) && pads.every((one) => isGuarded(one) || this.obstacleAt(one));
  }

  /** The alarms that explain why members of the zone cannot hear each other. */
  get radioCauses(): AlarmId[] {
    const { rules, context } = this;
    const repeaters = (rules?.repeaters ?? []).flatMap((id) => context.registry.pads.get(id) ?? []);
    return [
      alarmId('all-links-down', this),
      alarmId('key-mismatch', this),
      ...repeaters.filter((one) => one.isDown).map((pad) => alarmId('member-offline', pad)),
    ];
  }

  rulesOf({ id }: RobotFacts): RobotRules {
    const { rules, context } = this;
    const { criticalBelow } = context;
    return (
      rules?.robots.get(id) ?? rules?.charging ?? { criticalBelow, requestBelow: criticalBelow }
    );
  }

  /** The pads at which the configuration lets the robot charge. */
  padsOf(robot: RobotFacts): PadFacts[] {
    const allowed = this.rulesOf(robot).pads;
    // A pad that only other members mention may not exist.
    const exists = (pad: PadFacts) =>
      pad.expected || wasHeard(pad) || robot.pads.some((own) => own.pad === pad.id);
    return this.pads.filter(
      (pad) => !pad.corridor && (allowed?.includes(pad.id) ?? true) && exists(pad),
    );
  }

  /** The obstacles at the robot's pads if it can use none of them. Otherwise empty. */
  obstaclesFor(robot: RobotFacts): Obstacle[] {
    const found = this.padsOf(robot).map((pad) => {
      const obstacle = this.obstacleAt(pad);
      // A draining pad still serves its queue.
      const isServed = obstacle?.closed?.service === 'draining' && robot.wait?.pad === pad.id;
      return isServed ? null : obstacle;
    });
    return found.includes(null) ? [] : [...new Set(found as Obstacle[])];
  }

  obstacleAt(pad: PadFacts): Obstacle | null {
    this.obstacles ??= new Map();
    if (!this.obstacles.has(pad)) {
      const corridors = pad.corridor ? [] : this.corridorsTo(pad);
      // A robot that cannot get the corridor stays on the contacts, so those are checked last.
      const inCorridor = corridors.map((one) => this.obstacleAt(one)).find(Boolean);
      this.obstacles.set(pad, this.ownObstacle(pad) ?? inCorridor ?? this.contactObstacle(pad));
    }
    return this.obstacles.get(pad) ?? null;
  }

  /** The pads and corridors that the robot blocks, or may block. */
  blockedBy(robot: RobotFacts): PadFacts[] {
    if (!wasHeard(robot))
      return this.pads.filter((pad) => lastOccupantOf(this.context.registry, pad) === robot);
    if (robot.lastPad === null && robot.corridors.size === 0 && robot.alarms.length === 0)
      return [];
    const blocked = this.pads.filter((pad) => blocks(robot, pad));
    // A robot in a corridor holds its pad, but has not reached it or has left it.
    const corridors = blocked.filter(({ corridor }) => corridor);
    return corridors.length > 0 && robot.place !== 'docked' ? corridors : blocked;
  }

  /**
   * What it means for the robots that these pads or corridors cannot be used. `during` completes
   * the sentence, as in `while it is offline`. `culprit` is left out.
   */
  effectsOf(unusable: readonly PadFacts[], during: string, culprit?: RobotFacts): string[] {
    const lost = this.pads.filter(
      (pad) =>
        !pad.corridor && [pad, ...this.corridorsTo(pad)].some((one) => unusable.includes(one)),
    );
    const queues = new Set([...unusable, ...lost]);
    const waits = [...queues].flatMap((pad) => this.waitsAt(pad, culprit));
    return [...this.alternatives(lost, during, culprit), ...waits];
  }

  /** Who waits for the pad, as sentences. */
  waitsAt(pad: PadFacts, except?: RobotFacts): string[] {
    const queued = this.robots.filter(
      (robot) =>
        robot !== except && robot.online !== false && !robot.isOverdue && awaited(robot) === pad.id,
    );
    const standing = queued.filter(({ working }) => !working);
    const working = queued.filter(({ working }) => working);
    return [
      ...sentence(standing, 'is', 'are', `waiting for ${pad.id}`),
      ...sentence(working, 'is', 'are', `queued for ${pad.id} and still working`),
    ];
  }

  private alternatives(lost: readonly PadFacts[], during: string, culprit?: RobotFacts): string[] {
    const robots = this.robots.filter((robot) => robot !== culprit && !robot.isDown);
    const affected = robots.filter((robot) => this.padsOf(robot).some((pad) => lost.includes(pad)));
    if (affected.length === 0) return [];
    const isUsable = (pad: PadFacts) => !lost.includes(pad) && this.obstacleAt(pad) === null;
    const stranded = affected.filter((robot) => !this.padsOf(robot).some(isUsable));
    const all = this.pads.filter(({ corridor }) => !corridor);
    if (stranded.length === robots.length) {
      const why =
        all.length === 1
          ? `${all[0]!.id} is the only pad${this.where}`
          : `No other pad${this.where} is available`;
      const who = `no ${culprit ? 'other ' : ''}robot${this.where && ' there'}`;
      return [`${why}, so ${who} can start a charge ${during}`];
    }
    const served = affected.filter((robot) => !stranded.includes(robot));
    const spare = all.filter(
      (pad) => isUsable(pad) && served.some((robot) => this.padsOf(robot).includes(pad)),
    );
    const forWhom = stranded.length > 0 ? ` to ${formatList(served.map(({ id }) => id))}` : '';
    return [
      ...sentence(
        stranded,
        'has',
        'have',
        `no other pad to use, and cannot start a charge ${during}`,
      ),
      ...sentence(spare, 'is', 'are', `still available${forWhom}`),
    ];
  }

  private ownObstacle(pad: PadFacts): Obstacle | null {
    const { id, service } = pad;
    if (pad.isDown && !this.admitsWithoutController(pad))
      return { causes: [alarmId('member-offline', pad)], text: `${id} is offline` };
    if (pad.fault !== null) return { causes: faultOrAlarmIds(pad), text: `${id} has a fault` };
    if (alarmOf(pad, 'all-links-down'))
      return { causes: this.radioCauses, text: `${id} has no working link` };
    const robot = this.sorted().bodies.find((one) => blocks(one, pad));
    if (robot) {
      const verb = robot.isDown ? 'may be' : 'is';
      const causes = [
        alarmId('member-offline', robot),
        ...faultOrAlarmIds(robot, ...STRANDED_CODES, ...ON_PAD_CODES),
      ];
      return { causes, text: `${robot.id} ${verb} blocking ${nameOf(pad)}`, robot };
    }
    if (pad.leftBehind)
      return {
        causes: [alarmId('robot-left-on-pad', pad)],
        text: `${pad.leftBehind.robot ?? 'a robot'} may be blocking ${nameOf(pad)}`,
      };
    if (robotsAccept(pad) && this.zone?.fork === 'heard')
      return {
        causes: [alarmId('members-disagree', this)],
        text: `${id} is closed while the robots disagree`,
      };
    const missing = isPassive(pad) ? this.missingVoters : [];
    if (missing.length > 0)
      return {
        causes: [
          alarmId('no-leader', this),
          ...missing.map((one) => alarmId('member-offline', one)),
        ],
        text: `${id} needs a majority of the robots`,
      };
    if (service === 'open') return null;
    return {
      causes: [alarmId('pad-out-of-service', pad)],
      text: `${id} is out of service`,
      closed: pad,
    };
  }

  private contactObstacle(pad: PadFacts): Obstacle | null {
    if (!alarmOf(pad, 'pad-blocked') || pad.waking) return null;
    return { causes: faultOrAlarmIds(pad, 'pad-blocked'), text: `${pad.id} is blocked` };
  }

  private corridorsTo({ id }: PadFacts): PadFacts[] {
    const ids = this.rules?.corridors.get(id) ?? [];
    return ids.flatMap((corridor) => this.context.registry.pads.get(corridor) ?? []);
  }

  private robotsWith(matches: (robot: RobotFacts) => unknown): RobotFacts[] {
    const found: RobotFacts[] = [];
    for (const one of this.zone?.members ?? [])
      if (one.kind === 'robots' && matches(one)) found.push(one);
    return found.sort((one, other) => compareIds(one.id, other.id));
  }

  private sorted() {
    if (this.members) return this.members;
    const all = [...(this.zone?.members ?? [])].sort((one, other) => compareIds(one.id, other.id));
    this.members = {
      robots: all.filter((one): one is RobotFacts => one.kind === 'robots' && one.member),
      bodies: all.filter(
        (one): one is RobotFacts => one.kind === 'robots' && (one.member || one.isUp),
      ),
      pads: all.filter((one): one is PadFacts => one.kind === 'pads' && one.member),
    };
    return this.members;
  }
}

/** The pad or corridor that the robot is waiting for, or null. */
export function awaited({ waiting, wait }: RobotFacts): string | null {
  return waiting?.pad ?? wait?.pad ?? null;
}

function blocks(robot: RobotFacts, pad: PadFacts): boolean {
  const isThere = pad.corridor ? robot.corridors.has(pad.id) : robot.lastPad === pad.id;
  if (robot.isDown)
    return pad.corridor ? isThere && !robot.isAcknowledged : pad.lost.includes(robot.id);
  const alarm = alarmOf(robot, ...ON_PAD_CODES);
  // A robot that does not know which pad it is on keeps the others off all of them.
  const isUnplaced = isStrandedAtPad(robot) ? !robot.ask : alarm && !alarm.pad;
  if (isUnplaced && alarm?.code === 'may-be-on-pad') return !pad.corridor && !pad.occupant;
  if (isUnplaced && robot.lastPad === null && robot.place === 'docked') return !pad.corridor;
  // A stranded robot requests only the pad at which it stands.
  if (isStrandedAtPad(robot) && robot.ask?.pad === pad.id) return true;
  if (alarm) return isThere || alarm.pad === pad.id;
  return isThere && (isStrandedAtPad(robot) || (robot.fault !== null && robot.place !== 'away'));
}

/** `r1 is ...` or `r1 and r2 are ...`. No sentence for an empty list. */
export function sentence(
  subjects: readonly { readonly id: string }[],
  singular: string,
  plural: string,
  rest: string,
): string[] {
  if (subjects.length === 0) return [];
  const verb = subjects.length === 1 ? singular : plural;
  return [`${formatList(subjects.map(({ id }) => id))} ${verb} ${rest}`];
}
