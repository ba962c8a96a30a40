/**
 * The baseline for Roost's charging rules: a central dispatcher for the same bodies and faults.
 *
 * It sees every true battery level and every defect, loses no messages and never fails. It calls
 * the robot that would run empty first, early enough to arrive as the pad becomes free.
 * The safe variant gives up only what no server could do safely.
 */

import { type ChargingSettings, withReserve } from '../../src/roles/charging/index.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { type EventName, isFrameFault, noteOf, type TimedEvent } from '../faults/faults.ts';
import type { Run } from '../run/run.ts';
import { type Scenario, timingNumbers } from '../scenario/scenario.ts';
import { type BodyOwner, RobotBody } from '../world/body.ts';
import { hasPrograms, profileOf } from '../world/fleet.ts';
import { bodyOptionsOf } from '../world/pace.ts';
import { Schedule } from '../world/schedule.ts';
import { RESCUE_MS } from '../world/swarm.ts';
import { WallClock } from '../world/wall-clock.ts';

export interface DispatchRule {
  /** A free pad is given to a robot at or below this level, or `requestBelow`. */
  readonly callBelow: number;
  /** A robot stops working at `requestBelow`, as in a swarm, or this far above its critical level. */
  readonly reserve: number;
  /** A docked robot makes room for an almost critical one once it has this many points more. */
  readonly lead: number;
  /** A docked robot makes room for any other from this level on, to avoid a taper. */
  readonly enough?: number;
  /**
   * A robot approaches only a clear pad, and waits near it until then. One that fails on its way
   * blocks the pad until it returns. A relay opens one lease after its controller has failed.
   */
  readonly isSafe?: boolean;
}

/** Rules that put survival before work, the most cautious first. */
const CAUTIOUS_RULES: readonly DispatchRule[] = [35, 25, 0].flatMap((reserve) =>
  [5, 15, 35].map((lead) => ({ callBelow: 70, reserve, lead })),
);

/** The rules among which the best one for a run is chosen in hindsight. */
export const DISPATCH_RULES: readonly DispatchRule[] = [
  ...CAUTIOUS_RULES,
  ...[67, 77, 82].map((enough) => ({ callBelow: 60, reserve: 0, lead: 45, enough })),
  ...[20, 30, 40, 50, 60].flatMap((callBelow) =>
    [60, 100].map((lead) => ({ callBelow, reserve: 0, lead })),
  ),
];

export interface DispatchResult {
  readonly ranEmpty: number;
  /** The robots whose battery ran empty at least once. */
  readonly emptied: ReadonlySet<string>;
  /** When a battery last fell to its critical level; null if none did. */
  readonly criticalAtMs: number | null;
  /** By robot. */
  readonly workShares: readonly number[];
  /** For every visit, the time from `requestBelow` until the call; 0 if the call came first. */
  readonly waitsMs: readonly number[];
}

/** A robot this close to the critical level is about to park. */
const PRESSING_PERCENT = 2;

/** A member that is `down` stands still, but a charge continues. One that is `dry` gets or gives none. */
type Outage = 'down' | 'dry';

/** The faults that affect the dispatcher. Those of networks, clocks and sensors do not. */
// biome-ignore format: one line for the robots' and one for the pads' events.
const OUTAGES: Readonly<Record<Outage, readonly EventName[]>> = {
  down: ['crash', 'lose-disk', 'restore', 'freeze', 'switch-off', 'travel', 'drive-fault', 'lose-navigation',
    'jam', 'shut-down', 'hold-pad', 'drain-pad', 'block-approach'],
  dry: ['stick', 'misalign', 'loosen-contacts', 'pause-charge',
    'break-pad', 'dead-charger', 'weak-charger'],
};

/** The faults during which a controller cannot keep its relay closed. */
const CONTROLLER_FAILURES: readonly EventName[] = ['crash', 'lose-disk', 'restore', 'freeze'];

interface Member {
  readonly name: string;
  readonly outages: Map<TimedEvent | 'empty', Outage>;
}

interface Robot extends Member {
  readonly body: RobotBody;
  readonly levels: ChargingSettings;
  /** The times per point of battery, and of the part of the drive that needs no clear pad. */
  readonly ms: Readonly<Record<'work' | 'rest' | 'charge' | 'drive', number>>;
  pad: Pad | null;
  lowSinceMs: number | null;
  task: 'work' | 'stop' | 'wait' | 'approach' | 'leave';
}

interface Pad extends Member {
  readonly index: number;
  /** The robot that has the pad, and the one that is already driving there to follow it. */
  robots: Robot[];
}

/** The ids of robots and pads by position; null for an absent robot, or for a corridor. */
type Names = Readonly<Record<'robots' | 'pads', readonly (string | null)[]>>;

/** Runs the robots and the script of a scenario with one zone. */
export function dispatch(scenario: Scenario, rule: DispatchRule, names?: Names): DispatchResult {
  const ids = (letter: string, length: number): string[] =>
    Array.from({ length }, (_, index) => `${letter}${index + 1}`);
  const usual = { robots: ids('r', scenario.robots), pads: ids('p', scenario.pads) };
  return new Dispatcher(scenario, rule, names ?? usual).run();
}

/** How many of a finished run's empty batteries the dispatcher avoids. */
export function avoidablyEmpty({ zones }: Run): number {
  let avoided = 0;
  for (const { swarm, played } of zones) {
    const { ranEmpty } = swarm.outcomes.total;
    const names = {
      robots: swarm.robots.map(({ name, body }) => body && name),
      pads: swarm.roster.pads.map(({ id, corridor }) => (corridor ? null : id)),
    };
    const scenario = { ...played, forMs: swarm.schedule.nowMs };
    let fewest = ranEmpty;
    for (const rule of CAUTIOUS_RULES)
      if (fewest > 0) fewest = Math.min(fewest, dispatch(scenario, rule, names).ranEmpty);
    avoided += ranEmpty - fewest;
  }
  return avoided;
}

function has({ outages }: Member, outage: Outage): boolean {
  return outages.size > 0 && [...outages.values()].includes(outage);
}

/** A robot that stops on a pad blocks it, so the robot behind it turns back too. */
function isDisrupted(pad: Pad): boolean {
  return [pad, ...pad.robots].some(({ outages }) => outages.size > 0);
}

function goalOf({ levels, body }: Robot): number {
  return Math.min(levels.chargeTo, body.fullAt);
}

class Dispatcher {
  private readonly schedule = new Schedule();
  private readonly scenario: Scenario;
  private readonly rule: DispatchRule;
  private readonly robots: readonly Robot[];
  private readonly pads: readonly Pad[];
  private readonly waitsMs: number[] = [];
  private readonly emptied: string[] = [];
  private criticalAtMs: number | null = null;

  constructor(scenario: Scenario, rule: DispatchRule, { robots, pads }: Names) {
    this.scenario = scenario;
    this.rule = rule;
    this.robots = robots.flatMap((name, index) => (name ? this.makeRobot(name, index) : []));
    this.pads = pads.flatMap((name, index) =>
      name ? { name, index, robots: [], outages: new Map() } : [],
    );
  }

  run(): DispatchResult {
    const { scenario, schedule, robots, emptied } = this;
    for (const event of scenario.script)
      if (!isFrameFault(event)) schedule.at(event.atMs, () => this.apply(event));
    schedule.run(scenario.forMs);
    const workShares = robots.map(({ body }) => body.workedMs / scenario.forMs);
    return {
      ranEmpty: emptied.length,
      emptied: new Set(emptied),
      criticalAtMs: this.criticalAtMs,
      workShares,
      waitsMs: this.waitsMs,
    };
  }

  private makeRobot(name: string, index: number): Robot {
    const { schedule, scenario } = this;
    const owner: BodyOwner = {
      index,
      name,
      schedule,
      get nowMs() {
        return schedule.nowMs;
      },
      onBody: () => this.update([robot]),
      onContacts: () => this.assertAlone(robot),
      onPlace: () => {},
      givesCharge: () => true,
      supplyOf: (pad) => scenario.padRates?.[pad] ?? 1,
      isTaken: () => false,
    };
    const { battery, jobs, ...profile } = profileOf(scenario, index);
    const seen = {
      ...profile,
      battery: battery && { ...battery, gauge: 'smooth' as const },
      jobs: jobs && { ...jobs, needPercent: undefined },
    };
    const clock = new WallClock(scenario.startMinute ?? 0, scenario.speed);
    const model = bodyOptionsOf({ ...scenario, corridors: 0 }, seen, owner, clock);
    const { pace = USUAL_PACE, speed, chargeTo, requestBelow } = model;
    const points = speed * (chargeTo - requestBelow);
    const work = pace.workMs / points;
    const { isSafe } = this.rule;
    const { driveMs } = pace;
    // A robot that sets off for an occupied pad must never arrive early.
    const nearMs = isSafe ? (pace.nearMs ?? driveMs) : driveMs;
    const robot: Robot = {
      name,
      outages: new Map(),
      body: new RobotBody(owner, { ...model, measures: true, pace: { ...pace, nearMs } }),
      levels: withReserve({ ...profile.charging, emptyAt: battery?.emptyAt }),
      ms: {
        work,
        rest: work / Math.max(pace.restShare, Number.EPSILON ** 0.5),
        charge: pace.chargeMs / points,
        drive: (isSafe ? driveMs - nearMs : driveMs) / speed,
      },
      pad: null,
      lowSinceMs: null,
      task: 'work',
    };
    return robot;
  }

  private assertAlone({ body }: Robot): void {
    const sharing = this.robots.filter((other) => other.body.onPad === body.onPad);
    if (body.onPad !== null && sharing.length > 1)
      throw new Error(`the dispatcher assigned two robots to p${body.onPad + 1} at the same time`);
  }

  private apply(event: TimedEvent): void {
    // As in a swarm, a program has no navigation to lose.
    if (event.do === 'lose-navigation' && hasPrograms(this.scenario)) return;
    const { members: names, forMs } = noteOf(event);
    const members = [...this.robots, ...this.pads];
    const outage = (['down', 'dry'] as const).find((one) => OUTAGES[one].includes(event.do));
    for (const { name, outages } of members) {
      if (outage && (event.do === 'shut-down' || names.includes(name))) outages.set(event, outage);
      if (event.do !== 'heal') continue;
      for (const cause of outages.keys()) if (cause !== 'empty') outages.delete(cause);
    }
    if (this.rule.isSafe && CONTROLLER_FAILURES.includes(event.do))
      this.schedule.at(this.relayOpensAtMs(event), () => this.switchRelays());
    if (outage && forMs !== null)
      this.schedule.after(forMs, () => {
        for (const { outages } of members) outages.delete(event);
        this.onOutageChange();
      });
    for (const { name, body } of this.robots)
      if (event.do === 'slip-off' && event.member === name)
        body.setDefects({ slipsOnceAfterMs: event.afterMs });
      else if (event.do === 'heal' && body.defects.slipsOnceAfterMs !== null)
        body.setDefects({ slipsOnceAfterMs: null });
    if (event.do === 'heal' || event.do === 'settle' || event.do === 'set-batteries')
      for (const { body, levels } of this.robots)
        if (body.onPad === null)
          body.carryAway('percent' in event ? event.percent : levels.requestBelow);
    this.onOutageChange();
  }

  private onOutageChange(): void {
    this.switchRelays();
    this.update(this.robots);
  }

  private relayOpensAtMs({ atMs, do: name }: TimedEvent): number {
    if (!CONTROLLER_FAILURES.includes(name)) return Number.POSITIVE_INFINITY;
    return atMs + timingNumbers(this.scenario).leaseMs;
  }

  private switchRelays(): void {
    if (!this.rule.isSafe) return;
    for (const { outages, robots } of this.pads) {
      const isOpen = [...outages.keys()].some(
        (cause) => cause !== 'empty' && this.relayOpensAtMs(cause) <= this.schedule.nowMs,
      );
      robots[0]?.body.setPower(!isOpen);
    }
  }

  private update(robots: readonly Robot[]): void {
    for (const robot of robots) this.steer(robot);
    for (const pad of this.pads) this.assign(pad);
  }

  private steer(robot: Robot): void {
    const { body, levels, outages } = robot;
    const percent = body.batteryPercent!;
    // A report may predate a call, so the model decides where the robot is.
    const { place } = body.report();
    if ((body.isEmpty ?? percent === 0) && !outages.has('empty')) this.rescue(robot);
    if (percent <= levels.criticalBelow) this.criticalAtMs = this.schedule.nowMs;
    const isNext = robot.task === 'wait' && !isDisrupted(robot.pad!);
    if (place === 'away' && !isNext) this.release(robot);
    const { pad } = robot;
    if (pad === null) {
      if (percent <= levels.requestBelow) robot.lowSinceMs ??= this.schedule.nowMs;
      const mustRest = has(robot, 'down') || percent <= this.restsAt(robot);
      this.command(robot, mustRest ? 'stop' : 'work');
    } else if (place === 'approaching') {
      if (this.rule.isSafe && has(robot, 'down')) this.command(robot, 'stop');
      else if (isDisrupted(pad)) this.command(robot, 'leave');
      else if (robot.task === 'stop') this.command(robot, 'approach');
    } else if (!isNext && !has(robot, 'down')) {
      if (percent >= goalOf(robot) || body.hasSlipped || has(pad, 'dry') || has(robot, 'dry'))
        this.command(robot, 'leave');
    }
  }

  private command(robot: Robot, task: Robot['task']): void {
    if (robot.task === task) return;
    robot.task = task;
    const { body, pad } = robot;
    if (task === 'wait') body.command({ do: task, pad: pad!.index, ahead: 1 });
    else body.command(task === 'approach' ? { do: task, pad: pad!.index } : { do: task });
  }

  /** As in a swarm, a person brings another battery. */
  private rescue(robot: Robot): void {
    const { rescueMs = RESCUE_MS, rescuePercent = robot.levels.chargeTo, speed } = this.scenario;
    this.emptied.push(robot.name);
    robot.outages.set('empty', 'down');
    this.schedule.after(rescueMs / speed, () => {
      robot.body.carryAway(rescuePercent);
      robot.outages.delete('empty');
      robot.lowSinceMs = null;
      this.update([robot]);
    });
  }

  private release(robot: Robot): void {
    if (robot.pad) robot.pad.robots = robot.pad.robots.filter((other) => other !== robot);
    robot.pad = null;
  }

  private assign(pad: Pad): void {
    const [holder, follower] = pad.robots;
    if (pad.outages.size > 0 || follower) return;
    if (holder?.task === 'wait') this.command(holder, 'approach');
    if (holder && (holder.outages.size > 0 || holder.body.onPad === null)) return;
    const next = this.mostUrgent(pad);
    if (!next || (holder && !this.makesRoom(holder, next))) return;
    const { nowMs } = this.schedule;
    this.waitsMs.push(nowMs - (next.lowSinceMs ?? nowMs));
    pad.robots.push(next);
    next.pad = pad;
    next.lowSinceMs = null;
    this.command(next, holder && this.rule.isSafe ? 'wait' : 'approach');
  }

  private mostUrgent({ index }: Pad): Robot | null {
    let best: Robot | null = null;
    for (const robot of this.robots) {
      const { pad, outages, body, levels } = robot;
      if (pad || outages.size > 0 || levels.pads?.includes(index) === false) continue;
      const callBelow = Math.max(this.rule.callBelow, levels.requestBelow);
      if (body.batteryPercent! > Math.min(callBelow, goalOf(robot) - 1)) continue;
      if (best === null || this.untilEmptyMs(robot) < this.untilEmptyMs(best)) best = robot;
    }
    return best;
  }

  private restsAt({ levels }: Robot): number {
    return Math.max(levels.requestBelow, levels.criticalBelow + this.rule.reserve);
  }

  private untilEmptyMs(robot: Robot): number {
    const { body, levels, ms } = robot;
    const resting = Math.min(body.batteryPercent!, this.restsAt(robot));
    return (body.batteryPercent! - resting) * ms.work + (resting - (levels.emptyAt ?? 0)) * ms.rest;
  }

  /** Whether `holder` has enough when `next` arrives. If so, it is told to be clear by then. */
  private makesRoom(holder: Robot, next: Robot): boolean {
    const { body, pad } = holder;
    const leftMs = 0.99 * next.ms.drive - body.undockMs;
    const gain = (Math.max(0, leftMs) * (body.battery?.current ?? 1)) / holder.ms.charge;
    const { batteryPercent } = next.body;
    const isPressing = batteryPercent! <= next.levels.criticalBelow + PRESSING_PERCENT;
    const spare = batteryPercent! - (next.levels.emptyAt ?? 0) + (holder.levels.emptyAt ?? 0);
    const target = Math.min(
      goalOf(holder),
      isPressing ? spare + this.rule.lead : (this.rule.enough ?? 100),
    );
    if (body.batteryPercent! + Math.ceil(gain) < target) return false;
    if (leftMs <= 0) this.command(holder, 'leave');
    else
      this.schedule.after(leftMs, () => {
        if (pad!.robots[0] === holder && pad!.robots[1] === next) this.command(holder, 'leave');
      });
    return leftMs > 0;
  }
}
