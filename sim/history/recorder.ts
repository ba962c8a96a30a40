/**
 * Records the history of a zone. It only observes, so a run is the same with or without it, and its
 * memory grows with the length of the run only by the results of deadlines.
 */
import { isCorridor } from '../../src/protocol/index.ts';
import { overridesAt } from '../../src/roles/charging/index.ts';
import type { BodyCommand } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { DownReason } from '../world/failure.ts';
import type { Host } from '../world/host.ts';
import type { Interruption, Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import type { DeadlineResult, Point, RobotHistory, Spans, ZoneHistory } from './history.ts';

/** The run is divided into this many intervals, about one for each pixel of a chart. */
const INTERVALS = 1440;
/** A battery curve keeps its lowest and highest point in each of this many intervals. */
const CURVE_INTERVALS = 360;
const QUEUE_INTERVALS = 288;
const MAX_MARKS = 200;
const MINUTE_MS = 60_000;

type State = 'away' | 'stopped' | 'driving' | 'charging';

class RobotTrack {
  state: State = 'away';
  sinceMs = 0;
  pad = 0;
  isToldToStop = false;
  /** That counts as parked, because no pad is to blame. */
  restsForDeadline = false;
  /** The time of the last update, if the robot was parked then. */
  parkedAtMs: number | null = null;
  battery: Point[] = [];
  readonly spans = { stopped: [] as [number, number][], charging: [] as [number, number][] };
  readonly interruptions: Point[] = [];
  readonly emptyAtMs: number[] = [];
  readonly totals = {
    stoppedMs: 0,
    longestStopMs: 0,
    parkedMs: 0,
    lowestBattery: 100,
    dockings: 0,
    chargesInterrupted: 0,
    leasesLost: 0,
    tripsTimedOut: 0,
    ranEmpty: 0,
  };
}

export class HistoryRecorder implements Observer {
  private readonly swarm: Swarm;
  private readonly forMs: number;
  private readonly intervalMs: number;
  private readonly tracks: Map<Host, RobotTrack>;
  private readonly pads: Record<'charging' | 'driving', [number, number][]>[];
  private readonly deadlines: DeadlineResult[] = [];
  /** By interval: the total time that robots stood still in it. */
  private readonly stoppedMs = new Float64Array(QUEUE_INTERVALS);

  /** `forMs` is the expected length of the run, which determines the resolution. */
  constructor(swarm: Swarm, forMs: number) {
    this.swarm = swarm;
    this.forMs = Math.max(1, forMs);
    this.intervalMs = this.forMs / INTERVALS;
    this.tracks = new Map(swarm.robots.map((host) => [host, new RobotTrack()]));
    this.pads = swarm.roster.pads.map(() => ({ charging: [], driving: [] }));
  }

  onStart(host: Host): void {
    const track = this.tracks.get(host);
    if (track) track.isToldToStop = false;
    this.update(host);
  }

  onDrive(host: Host, command: BodyCommand): void {
    this.tracks.get(host)!.isToldToStop = command.do === 'wait' || command.do === 'stop';
    this.update(host);
  }

  onReport(host: Host): void {
    this.update(host);
  }

  onDown(host: Host, reason: DownReason): void {
    if (reason === 'battery empty') {
      const { totals, emptyAtMs } = this.tracks.get(host)!;
      totals.ranEmpty += 1;
      if (emptyAtMs.length < MAX_MARKS) emptyAtMs.push(this.nowMs);
    }
    this.update(host);
  }

  onDock(host: Host): void {
    this.tracks.get(host)!.totals.dockings += 1;
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'body')
      this.tracks.get(host)!.restsForDeadline = event.restReason === 'deadline';
    if (event.event === 'charge' && event.status !== 'late') {
      const { to, status, cause } = event;
      const percent = robotBodyOf(host)?.batteryPercent ?? 0;
      const result = { robot: host.name, minute: Number(event.transaction), to, percent, status };
      this.deadlines.push({ ...result, ...(cause && { cause }) });
    }
    if (event.event !== 'exit' || isCorridor(this.swarm.roster, event.pad)) return;
    const { totals } = this.tracks.get(host)!;
    if (event.reason === 'not-renewed' || event.reason === 'lease-over') totals.leasesLost += 1;
    if (event.reason === 'timed-out') totals.tripsTimedOut += 1;
  }

  onChargeEnd(host: Host, cause: Interruption | null): void {
    if (cause === null) return;
    const { totals, interruptions } = this.tracks.get(host)!;
    totals.chargesInterrupted += 1;
    if (interruptions.length < MAX_MARKS)
      interruptions.push([this.nowMs, robotBodyOf(host)?.batteryPercent ?? 0]);
  }

  /** Call it once, at the end of the run, because it advances the bodies. */
  end(): ZoneHistory {
    const { swarm } = this;
    const intervalMs = this.forMs / QUEUE_INTERVALS;
    const programs = swarm.robots.flatMap((host) => robotBodyOf(host)?.jobs ?? []);
    const robots = swarm.robots.flatMap((host) => this.endRobot(host) ?? []);
    return {
      zone: swarm.options.zone,
      endMs: this.nowMs,
      robots,
      pads: swarm.roster.pads.flatMap(({ id, corridor }, pad) => {
        const { charging, driving } = this.pads[pad]!;
        return corridor ? [] : [{ id, charging, reserved: driving }];
      }),
      queue: { intervalMs, means: Array.from(this.stoppedMs, (ms) => ms / intervalMs) },
      windows: this.windows(),
      deadlines: this.deadlines,
      jobs:
        programs.length === 0
          ? null
          : {
              done: programs.reduce((sum, { done }) => sum + done, 0),
              interrupted: programs.reduce((sum, { interrupted }) => sum + interrupted, 0),
            },
      shiftStartLevels: programs.flatMap(({ shiftStartLevels }) => shiftStartLevels),
    };
  }

  private get nowMs(): number {
    return this.swarm.schedule.nowMs;
  }

  private endRobot(host: Host): RobotHistory | null {
    const body = robotBodyOf(host);
    if (!body) return null;
    const track = this.tracks.get(host)!;
    this.update(host);
    this.endState(track);
    const { chargeTo, topUpBelow = null, requestBelow, criticalBelow } = host.charging;
    return {
      id: host.name,
      levels: { chargeTo, topUpBelow, requestBelow, criticalBelow },
      battery: this.thin(track.battery),
      ...track.spans,
      ...track.totals,
      workedMs: body.workedMs,
      interruptions: track.interruptions,
      emptyAtMs: track.emptyAtMs,
    };
  }

  private update(host: Host): void {
    const track = this.tracks.get(host);
    const body = robotBodyOf(host);
    if (!track || !body) return;
    const percent = body.batteryPercent ?? 0;
    track.totals.lowestBattery = Math.min(track.totals.lowestBattery, percent);
    track.battery.push([this.nowMs, percent]);
    if (track.battery.length > 8 * CURVE_INTERVALS) track.battery = this.thin(track.battery);
    track.totals.parkedMs += this.nowMs - (track.parkedAtMs ?? this.nowMs);
    const isParked = host.isParked || track.restsForDeadline;
    track.parkedAtMs = isParked ? this.nowMs : null;
    const away = track.isToldToStop && host.alive && !isParked ? 'stopped' : 'away';
    const { dockState } = body;
    const state = dockState === 'away' ? away : dockState === 'docked' ? 'charging' : 'driving';
    if (state === track.state) return;
    this.endState(track);
    track.state = state;
    track.sinceMs = this.nowMs;
    track.pad = body.pad;
  }

  private endState({ state, sinceMs, pad, spans, totals }: RobotTrack): void {
    if (state === 'stopped') {
      this.addStop(sinceMs);
      totals.stoppedMs += this.nowMs - sinceMs;
      totals.longestStopMs = Math.max(totals.longestStopMs, this.nowMs - sinceMs);
    }
    if (state === 'stopped' || state === 'charging') this.addSpan(spans[state], sinceMs);
    if (state === 'driving' || state === 'charging') this.addSpan(this.pads[pad]![state], sinceMs);
  }

  /** Spans that are too close to tell apart are merged, which bounds their number. */
  private addSpan(spans: [number, number][], fromMs: number): void {
    const last = spans.at(-1);
    if (last && fromMs - last[1] < this.intervalMs / 4) last[1] = this.nowMs;
    else if (this.nowMs > fromMs) spans.push([fromMs, this.nowMs]);
  }

  private addStop(fromMs: number): void {
    const widthMs = this.forMs / QUEUE_INTERVALS;
    const last = Math.min(QUEUE_INTERVALS - 1, Math.floor(this.nowMs / widthMs));
    for (let interval = Math.floor(fromMs / widthMs); interval <= last; interval += 1)
      this.stoppedMs[interval]! +=
        Math.min(this.nowMs, (interval + 1) * widthMs) - Math.max(fromMs, interval * widthMs);
  }

  private thin(points: readonly Point[]): Point[] {
    const widthMs = this.forMs / CURVE_INTERVALS;
    const groups = new Map<number, { low: Point; high: Point }>();
    for (const point of points) {
      const interval = Math.floor(point[0] / widthMs);
      const group = groups.getOrInsert(interval, { low: point, high: point });
      if (point[1] < group.low[1]) group.low = point;
      if (point[1] > group.high[1]) group.high = point;
    }
    const kept = new Set([...groups.values()].flatMap(({ low, high }) => [low, high]));
    return points.filter((point, index) => kept.has(point) || index === points.length - 1);
  }

  private windows(): Spans {
    const { schedule = [], startMinute = 0, speed } = this.swarm.options;
    const spans: [number, number][] = [];
    for (let interval = 0; interval * this.intervalMs < this.nowMs; interval += 1) {
      const [fromMs, toMs] = [interval * this.intervalMs, (interval + 1) * this.intervalMs];
      const minute = startMinute + (((fromMs + toMs) / 2) * speed) / MINUTE_MS;
      if (overridesAt(schedule, minute) === null) continue;
      const last = spans.at(-1);
      if (last?.[1] === fromMs) last[1] = toMs;
      else spans.push([fromMs, toMs]);
    }
    return spans;
  }
}
