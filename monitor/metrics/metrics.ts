/**
 * Prometheus metrics. Gauges are written from the view on each scrape, so that removed robots
 * disappear. Counters and histograms are updated as telemetry arrives.
 */

import {
  CONTENT_TYPE,
  Exposition,
  Histogram,
  labelled,
  type Sample,
} from '../../src/common/exposition.ts';
import { ALARM_CODES } from '../../src/protocol/index.ts';
import type { EventName } from '../../src/runtime/trace.ts';
import { MONITOR_CODES } from '../view/alarm-records.ts';
import { isPassive } from '../view/guards.ts';
import { DROP_REASONS, type Measurement, type Telemetry } from '../view/telemetry.ts';
import {
  ALARM_KINDS,
  type AlarmView,
  type PadView,
  type RobotView,
  type SwarmView,
  type ZoneView,
} from '../view/view.ts';

interface MetricsSource {
  view(): SwarmView;
  /** All raised alarms, including those that the view omits. */
  alarms?(): readonly AlarmView[];
  /** Open pages. */
  pages(): number;
  usage(): { readonly cpuMs: number; readonly memoryBytes: number };
}

interface PadCounters {
  entries: number;
  readonly waits: Histogram;
  readonly stays: Histogram;
}

/** A charge can take hours, and a robot may wait for several. */
const HOUR_BUCKETS_SECONDS = [1, 1.5, 2, 3, 4, 6, 8, 12, 24, 48].map((hours) => hours * 3600);
const WAIT_BUCKETS_SECONDS = [
  0.5,
  1,
  2,
  5,
  10,
  30,
  60,
  120,
  300,
  600,
  1800,
  ...HOUR_BUCKETS_SECONDS,
];
const STAY_BUCKETS_SECONDS = [1, 5, 15, 60, 300, 600, 1200, 1800, ...HOUR_BUCKETS_SECONDS];
const MAX_PHASE_CHARACTERS = 16;
/** Pad names in events are untrusted. Beyond this many, only pads of the view are added. */
const MAX_PADS = 2000;

/** The counted events (docs/reference/mqtt.md). Other names are untrusted, and get no label. */
const EVENTS: readonly EventName[] = [
  'boot',
  'stop',
  'request',
  'token',
  'mint',
  'enter',
  'renew',
  'exit',
  'admit',
  'refuse',
  'release',
  'suspect',
  'trust',
  'election',
  'leader',
  'body',
  'alarm',
  'readmit',
  'waiting',
  'wake',
];

export class Metrics {
  private readonly swarm: string;
  private readonly source: MetricsSource;
  private readonly pads = new Map<string, PadCounters>();
  private readonly frames = new Map<string, number>();
  private readonly events = zeros(EVENTS);

  constructor(swarm: string, source: MetricsSource) {
    this.swarm = swarm;
    this.source = source;
  }

  onTelemetry(telemetry: Telemetry): void {
    if (telemetry.what !== 'event') return;
    const { event } = telemetry.event;
    if (this.events.has(event)) increment(this.events, event);
  }

  onMeasurement({ of, pad, lengthMs }: Measurement): void {
    if (this.pads.size >= MAX_PADS && !this.pads.has(pad)) return;
    const counters = this.countersOf(pad);
    if (of === 'wait') counters.entries += 1;
    if (lengthMs !== null) counters[of === 'wait' ? 'waits' : 'stays'].observe(lengthMs / 1000);
  }

  onFrame(kind: string): void {
    increment(this.frames, kind);
  }

  async text(): Promise<{ readonly type: string; readonly text: string }> {
    const view = this.source.view();
    const out = new Exposition({ swarm: this.swarm });
    const [robots, pads] = [Object.values(view.robots), Object.values(view.pads)];
    writeRobots(out, robots);
    out.gauge(
      'roost_member_clock_offset_seconds',
      "The member's clock minus the monitor's",
      [...robots, ...pads].map(({ id, clock }) => [{ member: id }, seconds(clock?.offsetMs)]),
    );
    writePads(out, pads);
    writeZones(out, Object.values(view.zones));
    for (const { id } of pads) this.countersOf(id);
    this.writeCounters(out);
    this.writeMonitor(out, view);
    return { type: CONTENT_TYPE, text: out.text() };
  }

  private countersOf(pad: string): PadCounters {
    return this.pads.getOrInsertComputed(pad, () => ({
      entries: 0,
      waits: new Histogram(WAIT_BUCKETS_SECONDS),
      stays: new Histogram(STAY_BUCKETS_SECONDS),
    }));
  }

  private writeCounters(out: Exposition): void {
    const byPad = <Key extends keyof PadCounters>(key: Key) =>
      [...this.pads].map(([pad, counters]) => [{ pad }, counters[key]] as const);
    out.counter('roost_entries_total', 'Admissions of a robot to the pad', byPad('entries'));
    out.histogram('roost_wait_seconds', 'Time from request to admission', byPad('waits'));
    out.histogram('roost_stay_seconds', 'Time from admission to exit', byPad('stays'));
    out.counter('roost_frames_total', 'Radio frames received', labelled('kind', this.frames));
    out.counter('roost_events_total', 'Events received', labelled('event', this.events));
  }

  private writeMonitor(out: Exposition, { alarms, broker, hub }: SwarmView): void {
    const { source } = this;
    const { cpuMs, memoryBytes } = source.usage();
    const raised = zeros(ALARM_KINDS);
    const byCode = zeros([...ALARM_CODES, ...MONITOR_CODES]);
    for (const { kind, code } of source.alarms?.() ?? alarms) {
      // This warning follows an ordinary start, and must not trigger an alert rule for its kind.
      if (code !== 'robot-unheard') increment(raised, kind);
      // Codes come from the network, and must not create new series.
      increment(byCode, byCode.has(code) ? code : 'other-alarm');
    }
    const dropped = new Map([...zeros(DROP_REASONS), ...Object.entries(hub.dropped)]);
    out.gauge('roost_alarms', 'Active alarms', labelled('kind', raised));
    out.gauge('roost_alarms_by_code', 'Active alarms, by code', labelled('code', byCode));
    out.gauge('roost_hub_broker_up', '1 while connected to the broker', Number(broker.up));
    out.gauge('roost_hub_history_bytes', 'Size of the history', hub.historyBytes ?? 0);
    out.gauge('roost_hub_memory_bytes', 'Resident memory of the monitor', memoryBytes);
    out.gauge('roost_hub_pages', 'Connected browser tabs', source.pages());
    out.counter('roost_hub_dropped_total', 'Invalid messages', labelled('reason', dropped));
    out.counter('roost_hub_messages_total', 'Messages received', hub.messages);
    out.counter('roost_hub_lost_total', 'Events that never reached the monitor', hub.lost ?? 0);
    out.counter('roost_hub_cpu_seconds_total', 'CPU time of the monitor', cpuMs / 1000);
  }
}

function writeRobots(out: Exposition, robots: readonly RobotView[]): void {
  const gauge = (name: string, help: string, sample: (robot: RobotView) => Sample) =>
    out.gauge(name, help, robots.map(sample));
  gauge('roost_robot_battery_ratio', 'Battery level, 0 to 1', ({ id, zone, battery, stale }) => [
    { robot: id, zone: zone ?? '' },
    // A retained battery level may be out of date.
    battery === null || stale ? null : battery / 100,
  ]);
  gauge('roost_robot_online', '1 while the robot is online', ({ id, zone, online }) => [
    { robot: id, zone: zone ?? '' },
    Number(online === true),
  ]);
  gauge('roost_robot_phase', "1 for the robot's current phase", ({ id, phase }) => [
    { robot: id, phase: phase ?? '' },
    phase !== null && phase.length <= MAX_PHASE_CHARACTERS ? 1 : null,
  ]);
  gauge(
    'roost_robot_parked',
    '1 while parked by an operator or the schedule',
    ({ id, parkedBy }) => [{ robot: id }, Number(parkedBy !== undefined)],
  );
  gauge('roost_robot_retries', 'Frames retransmitted since the robot started', ({ id, health }) => [
    { robot: id },
    health.retries,
  ]);
  gauge(
    'roost_robot_round_trip_seconds',
    'Median time from an admission request (ENTER) to its grant (ADMIT)',
    ({ id, health }) => [{ robot: id }, seconds(health.roundTripMs)],
  );
}

function writePads(out: Exposition, pads: readonly PadView[]): void {
  const each = (value: (pad: PadView) => number | null) =>
    pads.map((pad): Sample => [{ pad: pad.id, zone: pad.zone ?? '' }, value(pad)]);
  // A pad that the robots guard has no process that could be online.
  const online = each((pad) => (isPassive(pad) ? null : Number(pad.online === true)));
  const occupied = each(({ occupant }) => Number(occupant !== null));
  const waiting = each(({ queue }) => queue.length);
  out.gauge('roost_pad_online', '1 while the pad is online', online);
  out.gauge('roost_pad_occupied', '1 while a robot is on the pad', occupied);
  out.gauge('roost_pad_queue_length', 'Robots waiting for the pad', waiting);
}

function writeZones(out: Exposition, zones: readonly ZoneView[]): void {
  const gauge = (name: string, help: string, value: (zone: ZoneView) => number) => {
    const samples = zones.map((zone): Sample => [{ zone: zone.id }, value(zone)]);
    out.gauge(name, help, samples);
  };
  gauge('roost_zone_epoch', 'The latest epoch', ({ epoch }) => epoch);
  gauge('roost_zone_led', '1 while a leader is known', ({ leader }) => Number(leader !== null));
  const leaders = zones.flatMap(({ id, leader }): Sample[] =>
    leader === null ? [] : [[{ zone: id, robot: leader }, 1]],
  );
  out.gauge('roost_zone_leader', '1 for the leading robot', leaders);
  gauge('roost_zone_online_members', 'Members that are online', ({ online }) => online);
  gauge('roost_zone_members', 'Known members', ({ members }) => members);
}

/** Counters start at zero, because `rate()` misses the first increment of a new series. */
function zeros(keys: readonly string[]): Map<string, number> {
  return new Map(keys.map((key) => [key, 0]));
}

function increment(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function seconds(ms: number | null | undefined): number | null {
  return typeof ms === 'number' ? ms / 1000 : null;
}
