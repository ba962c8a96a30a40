/**
 * The baseline for Roost's charging rules: a central dispatcher for the same bodies and crashes.
 *
 * It sees every battery, knows every consumption, loses no messages and never fails. Robots work
 * until it calls them. It calls the robot that would run empty first, early enough to arrive as
 * the pad becomes free.
 */

import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import type { BodyPace, BodyReport } from '../../src/roles/index.ts';
import { memberIds, type Scenario } from '../scenario/scenario.ts';
import { type BodyOwner, RobotBody } from '../world/body.ts';
import { bodyModelOf } from '../world/pace.ts';
import { Schedule } from '../world/schedule.ts';
import { RESCUE_MS } from '../world/swarm.ts';

/** Levels in percent. */
export interface DispatchRule
  extends Pick<ChargingSettings, 'requestBelow' | 'chargeTo' | 'criticalBelow'> {
  /** A free pad is given to a robot at or below this level. */
  readonly callBelow: number;
  /** From this level a docked robot makes room for one that is about to park. */
  readonly giveWayAt: number;
}

export interface DispatchResult {
  readonly ranEmpty: number;
  /** By robot. */
  readonly workShares: readonly number[];
  /** For every visit, the time from `requestBelow` until the call; 0 if the call came first. */
  readonly waitsMs: readonly number[];
}

/** A robot this close to the critical level is about to park. */
const PRESSING_PERCENT = 2;

interface Robot {
  readonly body: RobotBody;
  /** Work time per percent of battery. */
  readonly workMs: number;
  pad: Pad | null;
  /** The level at which the robot leaves its pad. */
  target: number;
  lowSinceMs: number | null;
  isParked: boolean;
  isDown: boolean;
  isEmpty: boolean;
}

interface Pad {
  readonly index: number;
  /** The robot that has the pad, and the one that is already driving there to follow it. */
  robots: Robot[];
  /** Its controller is down. It admits no robot, but a charge continues. */
  isDown: boolean;
}

/** Runs a scenario of one zone with `bodies` at speed 1. Of its script, only crashes apply. */
export function dispatch(scenario: Scenario, rule: DispatchRule): DispatchResult {
  return new Dispatcher(scenario, rule).run();
}

class Dispatcher {
  private readonly schedule = new Schedule();
  private readonly scenario: Scenario;
  private readonly rule: DispatchRule;
  private readonly pace: BodyPace;
  /** The battery range that `pace` refers to. */
  private readonly span: number;
  private readonly robots: readonly Robot[];
  private readonly pads: readonly Pad[];
  private readonly waitsMs: number[] = [];
  private ranEmpty = 0;

  constructor(scenario: Scenario, rule: DispatchRule) {
    this.scenario = scenario;
    this.rule = rule;
    this.pace = scenario.bodies!;
    this.span = scenario.charging.chargeTo - scenario.charging.requestBelow;
    this.robots = Array.from({ length: scenario.robots }, (_, index) => this.makeRobot(index));
    this.pads = [...Array(scenario.pads).keys()].map((index) => ({
      ...{ index, robots: [], isDown: false },
    }));
  }

  run(): DispatchResult {
    const { scenario, schedule, robots } = this;
    const ids = memberIds(scenario);
    for (const event of scenario.script) {
      if (event.do !== 'crash') continue;
      const index = ids.indexOf(event.member);
      schedule.at(event.atMs, () => this.setDown(index, true));
      if (event.forMs !== null)
        schedule.at(event.atMs + event.forMs, () => this.setDown(index, false));
    }
    schedule.run(scenario.forMs);
    const workShares = robots.map(({ body }) => body.workedMs / scenario.forMs);
    return { ranEmpty: this.ranEmpty, workShares, waitsMs: this.waitsMs };
  }

  private makeRobot(index: number): Robot {
    const { schedule } = this;
    const name = `r${index + 1}`;
    const model = bodyModelOf(this.scenario, name);
    const owner: BodyOwner = {
      ...{ index, name, schedule, onPlace: () => {}, givesCharge: () => true },
      get nowMs() {
        return schedule.nowMs;
      },
      onBody: (report) => this.onReport(robot, report),
      onContacts: () => this.assertAlone(robot),
      isTaken: () => false,
    };
    const robot: Robot = {
      ...{ body: new RobotBody(owner, model), workMs: model.pace!.workMs / this.span },
      ...{ pad: null, target: 0, lowSinceMs: null },
      ...{ isParked: false, isDown: false, isEmpty: false },
    };
    return robot;
  }

  private assertAlone({ body }: Robot): void {
    const sharing = this.robots.filter((other) => other.body.onPad === body.onPad);
    if (body.onPad !== null && sharing.length > 1)
      throw new Error(`the dispatcher assigned two robots to p${body.onPad + 1} at the same time`);
  }

  private setDown(member: number, isDown: boolean): void {
    const robot = this.robots[member];
    if (!robot) this.pads[member - this.robots.length]!.isDown = isDown;
    else if (isDown) this.halt(robot);
    else if (!robot.isEmpty) this.restart(robot);
    this.assign();
  }

  /** A robot that stops on a pad blocks it, so the robot behind it turns back. */
  private halt(robot: Robot): void {
    robot.isDown = true;
    for (const other of robot.pad?.robots ?? []) {
      if (other.body.onPad !== null || (other !== robot && robot.body.onPad === null)) continue;
      other.body.command({ do: 'leave' });
      this.release(other);
    }
    robot.body.halt();
  }

  private restart(robot: Robot): void {
    robot.isDown = robot.isEmpty = robot.isParked = false;
    robot.body.resume();
    if (robot.body.dockState === 'leaving') robot.body.command({ do: 'leave' });
    this.onReport(robot, robot.body.report());
  }

  private onReport(robot: Robot, { place, batteryPercent }: BodyReport): void {
    const { body } = robot;
    const percent = batteryPercent!;
    if (percent === 0 && !robot.isEmpty && place !== 'docked') this.rescue(robot);
    if (robot.isDown) return;
    if (place === 'docked' && percent >= robot.target) body.command({ do: 'leave' });
    // The report may predate a call, so the model decides whether the robot has left.
    if (robot.pad && body.report().place === 'away') this.release(robot);
    if (robot.pad === null && percent <= this.rule.requestBelow)
      robot.lowSinceMs ??= this.schedule.nowMs;
    if (robot.pad === null && percent <= this.rule.criticalBelow && !robot.isParked) {
      robot.isParked = true;
      body.command({ do: 'stop' });
    }
    this.assign();
  }

  /** As in a swarm, a person brings a fresh battery. */
  private rescue(robot: Robot): void {
    this.ranEmpty += 1;
    robot.isEmpty = true;
    robot.lowSinceMs = null;
    this.halt(robot);
    this.schedule.after(RESCUE_MS, () => {
      robot.body.carryAway(this.rule.chargeTo);
      this.restart(robot);
    });
  }

  private release(robot: Robot): void {
    const pad = robot.pad!;
    pad.robots = pad.robots.filter((other) => other !== robot);
    robot.pad = null;
  }

  private assign(): void {
    for (const pad of this.pads) {
      const [holder, follower] = pad.robots;
      if (pad.isDown || follower || (holder && (holder.isDown || holder.body.onPad === null)))
        continue;
      const next = this.mostUrgent();
      if (next && (!holder || this.makesRoom(holder, next))) this.call(next, pad);
    }
  }

  private mostUrgent(): Robot | null {
    let best: Robot | null = null;
    for (const robot of this.robots) {
      if (robot.pad || robot.isDown || robot.body.batteryPercent! > this.rule.callBelow) continue;
      if (best === null || this.untilEmptyMs(robot) < this.untilEmptyMs(best)) best = robot;
    }
    return best;
  }

  private untilEmptyMs({ body, workMs }: Robot): number {
    const reserve = Math.min(body.batteryPercent!, this.rule.criticalBelow);
    return workMs * (body.batteryPercent! - reserve + reserve / this.pace.restShare);
  }

  /** Whether `holder` will be clear of the pad when `next` arrives. Sets its target to match. */
  private makesRoom(holder: Robot, next: Robot): boolean {
    const { chargeTo, criticalBelow, giveWayAt } = this.rule;
    const { batteryPercent, undockMs } = holder.body;
    const gain = Math.floor(((this.pace.driveMs - undockMs) * this.span) / this.pace.chargeMs);
    const reached = Math.min(chargeTo, batteryPercent! + gain);
    const isPressing = next.body.batteryPercent! <= criticalBelow + PRESSING_PERCENT;
    if (reached < (isPressing ? giveWayAt : chargeTo)) return false;
    holder.target = Math.min(holder.target, reached);
    return true;
  }

  private call(robot: Robot, pad: Pad): void {
    const { nowMs } = this.schedule;
    this.waitsMs.push(nowMs - (robot.lowSinceMs ?? nowMs));
    pad.robots.push(robot);
    robot.pad = pad;
    robot.target = this.rule.chargeTo;
    robot.lowSinceMs = null;
    robot.isParked = false;
    robot.body.command({ do: 'approach', pad: pad.index });
  }
}
