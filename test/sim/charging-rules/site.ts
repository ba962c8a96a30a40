/** A small swarm whose robots' programs follow the test. One second is one minute of body time. */
import { expect, onTestFinished } from 'vitest';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { BodyCommand, BodyReport } from '../../../src/roles/body.ts';
import type { ChargingSettings, LevelOverrides } from '../../../src/roles/charging/levels.ts';
import { makeStage, type StageOptions } from '../stage.ts';

export const MINUTE_MS = 1000;
export const LEVELS: ChargingSettings = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };

/** Work uses one percent in six minutes, and the pad gives one percent a minute. */
const BODIES = {
  workMs: 330 * 60_000,
  chargeMs: 55 * 60_000,
  driveMs: 30_000,
  restShare: 0.1,
  differ: 0,
};

type Status = Pick<BodyReport, 'activity' | 'needPercent'>;

export class SiteRobot {
  readonly host: Host;
  /** Every command, with the battery level at that time. */
  readonly commands: { readonly command: BodyCommand; readonly percent: number }[] = [];
  dockings = 0;
  requests = 0;
  /** The battery takes no charge beyond this level. */
  capacity = 100;
  private status: Status = {};

  constructor(host: Host) {
    this.host = host;
    const status = (): Status => this.status;
    const jobs = {
      get activity() {
        return status().activity ?? 'busy';
      },
      extend: (report: BodyReport) => ({ ...report, ...status() }),
      update: () => {},
      interrupt: () => {},
      nextChangeMs: () => Number.POSITIVE_INFINITY,
    };
    Object.assign(this.body, { jobs });
  }

  get body() {
    return robotBodyOf(this.host)!;
  }

  get percent(): number {
    return this.body.batteryPercent!;
  }

  get pad(): number | null {
    return this.body.onPad;
  }

  get lastCommand(): BodyCommand | undefined {
    return this.commands.at(-1)?.command;
  }

  /** The battery levels at which the robot got this command. */
  levelsAt(verb: BodyCommand['do']): number[] {
    return this.commands.filter(({ command }) => command.do === verb).map(({ percent }) => percent);
  }

  report(status: Status): this {
    this.status = status;
    this.body.setDefects({});
    this.host.onBody(this.body.report());
    return this;
  }

  setLevel(percent: number): this {
    this.body.carryAway(percent);
    return this;
  }

  override(levels: LevelOverrides | null): void {
    Reflect.get(this.host, 'driver')!.feed({ type: 'levels', levels });
  }
}

/** Three working robots with full batteries. The test fails if a guarantee is violated. */
export function openSite(charging: Partial<ChargingSettings> = {}, options: StageOptions = {}) {
  const stage = makeStage({
    robots: 3,
    speed: 60,
    bodies: BODIES,
    charging: { ...LEVELS, ...charging },
    ...options,
  });
  const { swarm } = stage;
  stage.run(10);
  const robots = swarm.robots.map((host) => new SiteRobot(host).setLevel(100));
  const run = (minutes: number): void => stage.run(minutes * MINUTE_MS);
  // A robot may have asked for a pad before its battery was swapped.
  for (const { host } of robots) host.command('hold');
  run(10);
  for (const { host } of robots) host.command('resume');
  const alarms: string[] = [];
  const of = (host: Host) => robots.find((robot) => robot.host === host)!;
  swarm.observers.push({
    onDock(host) {
      of(host).dockings += 1;
    },
    onDrive: (host, command) => of(host).commands.push({ command, percent: of(host).percent }),
    onReport(host) {
      const { body, percent, capacity } = of(host);
      const isFull = capacity < 100 && (percent >= capacity || body.defects.pause !== null);
      const pause = isFull && body.onPad !== null ? 'silent' : null;
      if (pause !== body.defects.pause) swarm.schedule.after(0, () => body.setDefects({ pause }));
    },
    onEvent(host, event) {
      if (event.event === 'alarm') alarms.push(`${host.name}: ${event.reason}`);
      if (event.event === 'request') of(host).requests += 1;
    },
  });
  onTestFinished(() => expect(swarm.failure).toBeNull());
  const [a, b, c] = robots as [SiteRobot, SiteRobot, SiteRobot];
  /** Gives an operator command for the first pad to the member that guards it. */
  const commandPad = (verb: 'drain' | 'hold'): void => {
    const leader = robots[0]!.host.role!.describe().leader as string;
    swarm.hostOf(options.guard === 'robots' ? leader : 'p1')!.command(verb, 0);
  };
  return { swarm, run, robots, a, b, c, alarms, commandPad };
}
