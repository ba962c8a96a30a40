/**
 * Collects a run's waits, lowest battery levels, jobs, work times and pad usage. It only observes, so a
 * run is the same with or without it.
 */
import { isCorridor, type PadIndex } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { WaitTracker } from '../run/waits.ts';
import { RobotBody, robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';

/** Times in virtual milliseconds. */
interface RobotLedger {
  /** Includes waits that were withdrawn, or are still open. */
  longestWaitMs: number;
  /** In percent; null until the robot has reported a level. */
  lowestBattery: number | null;
  /** How often the body came onto the contacts of a pad. */
  dockings: number;
}

export class FleetLedger implements Observer {
  /** Batteries that ran empty away from a pad. */
  ranEmpty = 0;
  readonly swarm: Swarm;
  private readonly robots = new Map<Host, Omit<RobotLedger, 'longestWaitMs'>>();
  private readonly waits = new WaitTracker<Host>();
  /** The current turns, by robot. */
  private readonly turns = new Map<Host, { readonly pad: PadIndex; readonly sinceMs: number }>();
  private readonly hadMs: number[];

  constructor(swarm: Swarm) {
    this.swarm = swarm;
    this.hadMs = swarm.roster.pads.map(() => 0);
    for (const host of swarm.robots) this.robots.set(host, { lowestBattery: null, dockings: 0 });
  }

  onEvent(host: Host, event: TraceEvent): void {
    switch (event.event) {
      case 'body':
        this.noteBattery(
          host,
          robotBodyOf(host)?.battery ? robotBodyOf(host)!.batteryPercent : event.battery,
        );
        this.waits.note(host, { event: 'body', phase: event.phase, atMs: this.nowMs });
        break;
      case 'request':
        if (this.isPad(event.pad) && !host.isParked)
          this.waits.note(host, { event: 'request', pad: event.pad, atMs: this.nowMs });
        break;
      case 'enter':
        if (this.isPad(event.pad)) this.enter(host, event.pad);
        break;
      case 'exit':
        if (this.turns.get(host)?.pad === event.pad) this.endTurn(host);
        break;
      case 'stop':
        this.waits.note(host, { event: 'stop', atMs: this.nowMs });
        break;
    }
  }

  /** A parked robot has no work to lose, so it does not count as waiting. */
  onDrive(host: Host): void {
    if (host.isParked) this.waits.note(host, { event: 'body', phase: 'parked', atMs: this.nowMs });
  }

  onDock(host: Host): void {
    this.robots.get(host)!.dockings += 1;
  }

  onDown(host: Host): void {
    this.waits.note(host, { event: 'down', atMs: this.nowMs });
    this.endTurn(host);
    const body = robotBodyOf(host);
    if (!body || !(body.isEmpty ?? body.batteryPercent === 0)) return;
    this.noteBattery(host, body.batteryPercent);
    this.ranEmpty += 1;
  }

  /** For every visit, the time from the request until the robot's turn. */
  get waitsMs(): readonly number[] {
    return this.waits
      .until(this.nowMs)
      .flatMap(({ admission, fromMs, toMs }) => (admission ? toMs - fromMs : []));
  }

  /** By robot of the swarm, up to now. */
  robotLedgers(): readonly Readonly<RobotLedger>[] {
    const waits = Map.groupBy(this.waits.until(this.nowMs), ({ robot }) => robot);
    return this.swarm.robots.map((host) => {
      if (host.body instanceof RobotBody) this.noteBattery(host, host.body.batteryPercent);
      const longestWaitMs = (waits.get(host) ?? []).reduce(
        (ms, { fromMs, toMs }) => Math.max(ms, toMs - fromMs),
        0,
      );
      return { ...this.robots.get(host)!, longestWaitMs };
    });
  }

  /** Work time by robot. Call it only at the end of a run, because it advances the bodies. */
  workedMs(): readonly number[] {
    return this.swarm.robots.map(({ body }) => (body instanceof RobotBody ? body.workedMs : 0));
  }

  /** By pad: the total duration of its turns. */
  busyMs(): readonly number[] {
    const busy = [...this.hadMs];
    for (const { pad, sinceMs } of this.turns.values()) busy[pad]! += this.nowMs - sinceMs;
    return busy;
  }

  private get nowMs(): number {
    return this.swarm.schedule.nowMs;
  }

  private isPad(pad: PadIndex): boolean {
    return !isCorridor(this.swarm.roster, pad);
  }

  private enter(host: Host, pad: PadIndex): void {
    this.waits.note(host, { event: 'enter', pad, atMs: this.nowMs });
    this.endTurn(host);
    this.turns.set(host, { pad, sinceMs: this.nowMs });
  }

  private endTurn(host: Host): void {
    const turn = this.turns.get(host);
    if (turn) this.hadMs[turn.pad]! += this.nowMs - turn.sinceMs;
    this.turns.delete(host);
  }

  private noteBattery(host: Host, percent: number | null): void {
    const robot = this.robots.get(host);
    if (robot && percent !== null)
      robot.lowestBattery = Math.min(robot.lowestBattery ?? percent, percent);
  }
}
