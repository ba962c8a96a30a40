/**
 * A simulated operator, who takes pads out of service, chooses a leader and shuts the swarm down.
 * Commands can be lost, so the operator repeats essential ones until they take effect.
 */
import type { Verb } from '../../src/roles/index.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { Attendant } from './attendant.ts';

/** Interval between two checks of a condition. */
const POLL_BEATS = 1;
/** A shutdown continues after this time even if robots are still on their pads. */
const TIMEOUT_BEATS = 40;

export class Operator {
  private readonly swarm: Swarm;
  /** Incremented by each shutdown and restart, which cancels the previous one. */
  private generation = 0;
  private absences = 0;
  /** The members that have reported a restored backup. */
  private readonly restored = new Set<Host>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
    swarm.observers.push({
      onEvent: (host, event) => {
        if (event.event === 'alarm' && event.code === 'state-restored') this.restored.add(host);
      },
    });
    new Attendant(swarm, this);
  }

  /** Presses the button "I have moved it". */
  reportMoved(pad: number, { name }: Host): void {
    this.order(this.swarm.roster.pads[pad]!.id, 'release', undefined, name);
  }

  /** A backup may bring back a `park`, `hold` or `drain` that the operator had ended. */
  endRestoredStop(host: Host): void {
    if (host.lostDisks === 0 || !isSuspended(host)) return;
    if (!this.restored.has(host)) this.swarm.countException('stop-restored');
    host.command(namedResume(host));
  }

  get isAway(): boolean {
    return this.absences > 0;
  }

  /** Stops following alarms. Returns the function that ends the absence. */
  goAway(): () => void {
    this.absences += 1;
    return () => {
      this.absences -= 1;
    };
  }

  /** Returns the function that resumes the robot. Parking ends as with `resume --all`. */
  suspend(robot: Host, verb: 'hold' | 'park' | 'disable'): () => void {
    robot.command(verb, undefined, undefined, verb === 'disable' ? () => {} : undefined);
    const resumeVerb = (): Verb => (verb === 'park' ? 'resume' : namedResume(robot));
    return () => this.insist((done) => robot.command(resumeVerb(), undefined, undefined, done));
  }

  /** Commands the pad's controller or, for a passive pad, the robots. Only the leader obeys. */
  order(
    pad: string,
    verb: 'release' | 'hold' | 'drain' | 'resume',
    onConfirmed?: () => void,
    moved?: string,
  ): void {
    const index = this.swarm.padIndexOf(pad);
    const controller = this.controllerOf(index);
    const argument = moved === undefined ? undefined : { moved };
    if (controller) controller.command(verb, undefined, argument, onConfirmed);
    else
      for (const robot of argument ? this.leadersOrAnyGuard() : this.swarm.robots)
        robot.command(verb, index, argument, onConfirmed);
  }

  /** Every guard would act on `moved`, and one press reaches only one of them. */
  private leadersOrAnyGuard(): Host[] {
    const guards = this.swarm.members.robots.filter(({ awake }) => awake);
    const leaders = guards.filter(leads);
    return leaders.length > 0 ? leaders : guards.slice(0, 1);
  }

  private controllerOf(pad: number): Host | undefined {
    return this.swarm.acceptorsOf(pad).find(({ isRobot }) => !isRobot);
  }

  /** Repeats `resume` until it is confirmed, and every running acceptor has opened the pad. */
  resume(pad: string): void {
    const index = this.swarm.padIndexOf(pad);
    const isOpen = () => {
      const controller = this.controllerOf(index);
      const acceptors = controller ? [controller] : this.swarm.members.robots.filter(isUp);
      const isOpenTo = ({ role }: Host) => {
        const known = role?.describe().pads[index];
        return known !== undefined && (known.service ?? 'open') === 'open';
      };
      // If all acceptors are down, none has received the command.
      return acceptors.length > 0 && acceptors.every(isOpenTo);
    };
    this.insist((confirm) => this.order(pad, 'resume', confirm), isOpen);
  }

  /** Repeats a command until it is confirmed and has had its effect. */
  private insist(send: (confirm: () => void) => void, hasEffect = (): boolean => true): void {
    let isConfirmed = false;
    const confirm = (): void => {
      isConfirmed = true;
    };
    this.repeatUntil(
      () => isConfirmed && hasEffect(),
      () => send(confirm),
    );
  }

  /** Sends the robot to another zone. Returns the function that brings it back. */
  send(robot: Host): () => void {
    robot.stop('travels to another zone', false);
    return this.starterOf(robot);
  }

  /** Stops the robot for an update. Returns the function that starts it again. */
  update(robot: Host): () => void {
    robot.stop('update', true);
    return this.starterOf(robot);
  }

  private starterOf(robot: Host): () => void {
    const { incarnation } = robot;
    const isBack = () => robot.dead || robot.incarnation !== incarnation;
    return () => this.repeatUntil(isBack, () => robot.start());
  }

  /** Like `roost shutdown`: holds and releases, then stops the robots, the leader and the pads. */
  shutDown(): void {
    const { robots, processes } = this.swarm;
    const generation = ++this.generation;
    for (const robot of robots) {
      robot.command('quiesce');
      if (!robot.isParked) robot.command('release');
    }
    const leader = robots.find(leads);
    const groups = [
      robots.filter((robot) => robot !== leader),
      leader ? [leader] : [],
      processes.filter(({ isRobot }) => !isRobot),
    ];
    const isOff = () =>
      robots.every((robot) => !robot.alive || robot.body?.onPad == null || robot.isParked);
    this.waitFor(generation, isOff, () => this.stop(generation, groups));
  }

  /** Restarts all stopped members, including those that stop late, and resumes the others. */
  startAgain(): void {
    this.generation += 1;
    const { hosts, robots } = this.swarm;
    for (const robot of robots) robot.command('resume');
    const stopped = hosts.filter(({ isShutDown }) => isShutDown);
    const areBack = () => stopped.every(({ dead, isShutDown }) => dead || !isShutDown);
    this.repeatUntil(areBack, () => {
      for (const host of stopped) if (host.isShutDown) host.start();
    });
  }

  private stop(generation: number, [group, ...others]: readonly (readonly Host[])[]): void {
    if (!group) return;
    for (const host of group) host.shutDown();
    const areDown = () => group.every(({ alive }) => !alive);
    this.waitFor(generation, areDown, () => this.stop(generation, others));
  }

  /** Continues once the condition holds or the timeout expires, unless `generation` was cancelled. */
  private waitFor(generation: number, isDone: () => boolean, proceed: () => void): void {
    const untilMs = this.swarm.schedule.nowMs + TIMEOUT_BEATS * this.swarm.options.timing.beatMs;
    const poll = (): void => {
      if (generation !== this.generation) return;
      if (isDone() || this.swarm.schedule.nowMs >= untilMs) proceed();
      else this.later(poll);
    };
    this.later(poll);
  }

  private repeatUntil(isDone: () => boolean, act: () => void): void {
    if (isDone()) return;
    act();
    this.later(() => this.repeatUntil(isDone, act));
  }

  private later(act: () => void): void {
    this.swarm.schedule.after(POLL_BEATS * this.swarm.options.timing.beatMs, act);
  }
}

/** What `roost resume ID` sends. A held robot is disabled once it is declared moved. */
function namedResume({ role }: Host): Verb {
  return role?.describe().disabled ? 'enable' : 'resume';
}

export function isUp({ alive, disk }: Host): boolean {
  return alive && !disk.lost;
}

function leads({ role, name }: Host): boolean {
  return role?.describe().leader === name;
}

function isSuspended({ role, isRobot }: Host): boolean {
  const state = role?.describe();
  if (isRobot) return state?.parkedBy === 'operator';
  return !!state?.pads.some(({ service = 'open' }) => service !== 'open');
}
