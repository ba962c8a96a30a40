/**
 * The part of the simulated operator that follows alarms about pads.
 *
 * With `helpMs`, the person comes late, does what the alarm says, and presses its button once.
 * Without it, the person watches a terminal, and repeats `release --moved` while an alarm
 * names a robot that is out of the way.
 */
import type { AlarmCode } from '../../src/protocol/index.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { Swarm } from '../world/swarm.ts';
import { ledRobots, mayReport } from './servable.ts';

const CANNOT_DOCK: readonly AlarmCode[] = ['dock-missed', 'approach-timeout'];
const BLOCKING: readonly AlarmCode[] = ['blocking-pad', 'held-on-pad'];
/** These alarms make a person look at the pads. */
const OBSTRUCTIONS: readonly AlarmCode[] = ['pad-blocked', ...CANNOT_DOCK];
const CALLS: readonly AlarmCode[] = ['robot-left-on-pad', ...OBSTRUCTIONS, ...BLOCKING];

/** The earliest visit, as a fraction of `helpMs`. */
const SOONEST = 0.02;
/** Once the faults have ended, the deadlines of the checks need a person who stays nearby. */
const NEARBY_BEATS = 5;
/** The probability of each mistake: a late, a repeated and a premature press. */
const MISTAKE_SHARE = 0.15;

interface Desk {
  readonly isAway: boolean;
  reportMoved(pad: number, robot: Host): void;
}

export class Attendant {
  private readonly swarm: Swarm;
  private readonly desk: Desk;
  private readonly random: RandomStream;
  /** No fault has begun since the last heal. */
  private isCalm = false;
  /** Identifies the next visit; null if none is planned. */
  private plan: object | null = null;

  constructor(swarm: Swarm, desk: Desk) {
    this.swarm = swarm;
    this.desk = desk;
    this.random = new RandomStream(swarm.seed, 'attendant');
    if (this.swarm.options.helpMs === undefined) this.watchTerminal();
    else this.watchNotifications();
  }

  private watchTerminal(): void {
    const { swarm } = this;
    swarm.observers.push({
      onEvent: (host, event) => {
        if (event.event !== 'alarm') return;
        if (event.code === 'robot-left-on-pad') this.inspect(host, event.pad!);
        if (OBSTRUCTIONS.includes(event.code)) this.removeLostRobotsLater();
      },
      // The alarm may date from when the robot was still switched off.
      onStart: ({ program }) => {
        if (program?.isLost && swarm.padControllers.some((host) => hasAlarm(host, OBSTRUCTIONS)))
          this.removeLostRobotsLater();
      },
    });
  }

  /** While the alarm lasts, declares its robot moved if that is gone and cannot report it. */
  private inspect(reporter: Host, pad: number): void {
    const { swarm, desk } = this;
    this.afterBeats(1, () => {
      const robot = swarm.leftRobotOf(reporter, pad);
      if (!robot) return;
      // The named robot hears the alarm's question, and must leave by itself.
      if (!desk.isAway) this.removeLostRobots(robot);
      if (!desk.isAway && isClear(robot) && !mayReport(swarm, robot, reporter)) {
        swarm.outcomes.noteRelease(pad);
        reporter.command('release', pad, { moved: swarm.idOf(robot) });
      }
      this.inspect(reporter, pad);
    });
  }

  private removeLostRobotsLater(): void {
    if (!this.swarm.robots.some(({ program }) => program?.isLost)) return;
    this.afterBeats(1, () =>
      this.desk.isAway ? this.removeLostRobotsLater() : this.removeLostRobots(),
    );
  }

  /** Carries away the robots that stand at a pad without knowing it. Returns whether there were any. */
  private removeLostRobots(except?: Host): boolean {
    const lost = this.swarm.robots.filter((robot) => robot !== except && robot.program?.isLost);
    for (const robot of lost) {
      this.swarm.outcomes.noteRemoval();
      carryAway(robot);
    }
    return lost.length > 0;
  }

  private watchNotifications(): void {
    const calmDown = (): void => {
      this.isCalm = true;
      this.plan = null;
      this.planVisit();
    };
    this.swarm.observers.push({
      onEvent: (host, event) => {
        const isFaulty = event.event === 'body' && !!host.role?.describe().fault;
        if (isFaulty || (event.event === 'alarm' && CALLS.includes(event.code))) this.planVisit();
      },
      onFault: () => {
        this.isCalm = false;
      },
      onHeal: calmDown,
      onSettle: calmDown,
    });
  }

  private planVisit(): void {
    if (this.plan) return;
    const plan = {};
    this.plan = plan;
    const visit = (): void => {
      if (this.plan !== plan) return;
      this.plan = null;
      if (!this.desk.isAway) this.visit();
      const isCalling = (host: Host): boolean => hasAlarm(host, CALLS) || isFaultyAtPad(host);
      if (this.swarm.processes.some(isCalling)) this.planVisit();
    };
    if (this.isCalm) this.afterBeats(NEARBY_BEATS, visit);
    else this.swarm.schedule.after(this.delayMs(), visit);
  }

  /** Minutes are as likely as hours. */
  private delayMs(): number {
    const { helpMs, speed } = this.swarm.options;
    return (helpMs! * SOONEST ** this.random.between(0, 1)) / speed;
  }

  private visit(): void {
    const { swarm, isCalm } = this;
    const blockers = new Map(swarm.processes.flatMap((host) => this.blockersNamedBy(host)));
    for (const [robot, pad] of blockers) this.clear(pad, robot);
    if (!swarm.processes.some((host) => hasAlarm(host, OBSTRUCTIONS))) return;
    if (this.removeLostRobots() || isCalm) return;
    for (const robot of swarm.robots)
      if (!blockers.has(robot) && hasAlarm(robot, CANNOT_DOCK)) this.putOnFreePad(robot);
  }

  /** A running robot that can free its pad must do that itself, or the checks would miss its failure. */
  private blockersNamedBy(host: Host): [robot: Host, pad: number][] {
    const { swarm } = this;
    const { alarms = [] } = host.role?.describe() ?? {};
    const named = alarms.flatMap(({ code, pad: id }): [Host, number][] => {
      if (id === undefined) return [];
      const pad = swarm.padIndexOf(id);
      const left = code === 'robot-left-on-pad' ? swarm.leftRobotOf(host, pad) : null;
      if (left)
        return mayReport(swarm, left, host) || isOverruled(swarm, host) ? [] : [[left, pad]];
      const silent = swarm.robotsInTheWay(pad).filter(({ alive }) => !alive);
      return code === 'pad-blocked' ? silent.map((robot) => [robot, pad]) : [];
    });
    const body = robotBodyOf(host);
    if (!body || this.isCalm || !(hasAlarm(host, BLOCKING) || this.keepsOthersWaiting(host)))
      return named;
    if (body.dockState === 'away' && !host.program?.seemsDocked) return named;
    const id = alarms.find(({ code }) => BLOCKING.includes(code))?.pad;
    return [...named, [host, id === undefined ? body.pad : swarm.padIndexOf(id)]];
  }

  private keepsOthersWaiting(robot: Host): boolean {
    const waits = (other: Host): boolean => other !== robot && !!other.role?.describe().waiting;
    return isFaultyAtPad(robot) && this.swarm.robots.some(waits);
  }

  /** Carries the robot away, and presses "I have moved it". */
  private clear(pad: number, robot: Host): void {
    const { swarm, desk } = this;
    const errs = (): boolean => !this.isCalm && this.random.happens(MISTAKE_SHARE);
    const press = (): void => {
      // The monitor refuses the button of an alarm that has ended. Sensors must do without that.
      if (isClear(robot) || robot.sensesPad) desk.reportMoved(pad, robot);
    };
    swarm.outcomes.noteRelease(pad);
    const isPremature = robot.sensesPad && robot.body!.onPad !== null && errs();
    if (!isPremature && !isClear(robot)) carryAway(robot);
    if (isPremature || !errs()) press();
    else swarm.schedule.after(this.delayMs(), press);
    if (errs()) swarm.schedule.after(this.random.pick([SOONEST ** 2, 1]) * this.delayMs(), press);
  }

  private putOnFreePad(robot: Host): void {
    const { roster, robots } = this.swarm;
    const body = robotBodyOf(robot);
    const isAt = (other: Host, pad: number): boolean =>
      robotBodyOf(other)?.pad === pad && robotBodyOf(other)!.dockState !== 'away';
    const free = [...roster.pads.keys()].filter(
      (pad) =>
        !roster.pads[pad]!.corridor && robot.fits(pad) && !robots.some((one) => isAt(one, pad)),
    );
    if (body?.dockState === 'away' && free.length > 0)
      body.putOnPad(this.random.pick(free), { namesPad: true });
  }

  private afterBeats(beats: number, act: () => void): void {
    this.swarm.schedule.after(beats * this.swarm.options.timing.beatMs, act);
  }
}

function hasAlarm({ role }: Host, codes: readonly AlarmCode[]): boolean {
  return !!role?.describe().alarms?.some(({ code }) => codes.includes(code));
}

/** A robot with a fault raises no other alarm, but the monitor names it as the blocker. */
function isFaultyAtPad({ role, isRobot }: Host): boolean {
  const state = isRobot ? role?.describe() : undefined;
  return !!state?.fault && state.place !== 'away';
}

function isClear(robot: Host): boolean {
  return (robotBodyOf(robot)?.dockState ?? 'away') === 'away';
}

function carryAway(robot: Host): void {
  const body = robotBodyOf(robot)!;
  body.carryAway(body.batteryPercent!);
}

/** While the others have a leader, the monitor shows only that robot's report. */
function isOverruled(swarm: Swarm, reporter: Host): boolean {
  const led = ledRobots(swarm);
  return reporter.isRobot && led.length > 0 && !led.includes(reporter);
}
