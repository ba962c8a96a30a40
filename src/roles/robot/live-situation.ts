/** Presents a robot's parts to its decisions, and owns the settings and conditions that span them. */
import { isCorridor, type Member, memberId, type PadIndex } from '../../protocol/index.ts';
import type { Estimator } from '../battery/estimator.ts';
import type { Trips } from '../battery/trips.ts';
import type { BodyReport } from '../body.ts';
import {
  type ChargingSettings,
  isCritical,
  type LevelOverrides,
  LIVE_SETTINGS,
  SETTLE_MS,
  type Targets,
  targetsOf,
  topsUp,
  urgencyOf,
  withReserve,
} from '../charging/levels.ts';
import type { Demand, LastVisit, Situation } from '../decisions/situation.ts';
import type { Step, View } from '../member/step.ts';
import type { Lookout } from '../queue/lookout.ts';
import { type PadOutlook, works } from '../queue/outlook.ts';
import type { DemandRecord } from './demand.ts';
import type { Parking } from './parking.ts';
import type { Sensors } from './sensors.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts {
  readonly step: View<Step, 'nowMs'>;
  readonly member: View<Member, 'facts' | 'padId'>;
  readonly estimator: Estimator;
  readonly sensors: View<Sensors, 'filtered'>;
  readonly lookout: View<Lookout, 'turnMs' | 'outlooks' | 'observe' | 'refresh'>;
  readonly parking: View<Parking, 'isOn'>;
  readonly demand: View<DemandRecord, 'current'>;
  readonly record: View<TurnRecord, 'defect' | 'lastVisit' | 'idleShare' | 'outdateLastVisit'>;
}

/** What the parts see that only read the situation. */
export type SituationView = View<LiveSituation, keyof Situation | 'outlookOf'>;

export class LiveSituation implements Situation {
  readonly id: string;
  readonly timing: Situation['timing'];
  readonly settleMs: number;
  readonly battery: Estimator;
  levels: ChargingSettings;
  private ownTargets: Targets;
  isCritical = false;
  /** Increases with each change that calls for a new decision. */
  news = 0;
  private overrides: LevelOverrides | null = null;
  private outageSinceMs: number | null = null;
  private outlooks: readonly PadOutlook[] | null = null;
  /** Those outlooks whose pads the robot can use. */
  private usable: readonly PadOutlook[] | null = null;
  private readonly parts: Parts;

  constructor(parts: Parts, settings: ChargingSettings) {
    const { roster, self, timing } = parts.member.facts;
    this.parts = parts;
    this.id = memberId(roster, self);
    this.timing = timing;
    this.battery = parts.estimator;
    this.settleMs = settings.settleMs ?? SETTLE_MS;
    this.levels = withReserve(settings);
    this.ownTargets = targetsOf(this.levels, null);
  }

  get nowMs(): number {
    return this.parts.step.nowMs;
  }

  get targets(): Targets {
    return this.battery.time.scale(this.ownTargets);
  }

  get report(): BodyReport {
    return this.parts.sensors.filtered;
  }

  get isParked(): boolean {
    return this.parts.parking.isOn;
  }

  get demand(): Demand {
    return this.parts.demand.current;
  }

  get defect(): Situation['defect'] {
    return this.parts.record.defect;
  }

  get lastVisit(): LastVisit | null {
    return this.parts.record.lastVisit;
  }

  get idleShare(): number {
    return this.parts.record.idleShare;
  }

  get trips(): Trips {
    return this.battery.trips;
  }

  get outageMs(): number {
    return this.outageSinceMs === null
      ? 0
      : Math.max(0, this.outlookOf(0).atMs - this.outageSinceMs);
  }

  get visitMs(): number | null {
    const { battery, levels, parts } = this;
    return parts.lookout.turnMs ?? battery.chargeMs(0, levels.requestBelow, levels.chargeTo);
  }

  get pads(): readonly PadOutlook[] {
    if (this.usable) return this.usable;
    const { roster } = this.parts.member.facts;
    const { pads } = this.levels;
    const fits = (pad: PadIndex): boolean => pads?.includes(pad) ?? true;
    this.usable = this.all.filter(({ pad }) => !isCorridor(roster, pad) && fits(pad));
    return this.usable;
  }

  private get all(): readonly PadOutlook[] {
    if (this.outlooks) return this.outlooks;
    const { battery, levels, visitMs, nowMs } = this;
    const isUrgent = urgencyOf(battery.percent, levels) > 1;
    const { isStranded, place, reachablePad = null } = this.report;
    const onlyPad = isStranded && place !== 'docked' ? reachablePad : undefined;
    this.outlooks = this.parts.lookout.outlooks(
      { isUrgent, visitMs, topsUp: topsUp(levels), onlyPad },
      nowMs,
    );
    return this.outlooks;
  }

  /** Also for a corridor, or for a pad that the robot does not fit. */
  outlookOf(pad: PadIndex): PadOutlook {
    return this.all[pad]!;
  }

  padId(pad: PadIndex): string {
    return this.parts.member.padId(pad);
  }

  /** Something that the outlooks depend on may have changed. */
  outdate(): void {
    this.outlooks = null;
    this.usable = null;
  }

  noteNews(): void {
    this.news += 1;
    this.outdate();
  }

  /** A queue, a forecast or the battery has changed. */
  refresh(): void {
    this.parts.lookout.refresh(this.nowMs);
    this.noteNews();
  }

  /** Starts or ends an outage. A failed pad is soon presumed to work, so only a turn ends one. */
  observePads(hasGained: boolean): void {
    this.parts.lookout.observe(this.nowMs);
    this.outdate();
    const working = this.pads.filter(works);
    if (working.length === 0) this.outageSinceMs ??= this.nowMs;
    else if (hasGained || working.some(({ occupant }) => occupant)) this.outageSinceMs = null;
  }

  /** Noise must not end a critical level. */
  observeLevel(): void {
    const { percent, gauge } = this.battery;
    if (percent === null) return;
    const noise = this.isCritical ? gauge.noise : 0;
    this.isCritical = isCritical(percent - noise, this.levels, this.isCritical);
  }

  configure(settings: ChargingSettings): void {
    const live = Object.fromEntries(LIVE_SETTINGS.map((name) => [name, settings[name]]));
    this.levels = withReserve({ ...this.levels, ...live });
    this.usable = null;
    this.override(this.overrides);
  }

  /** Applies the schedule's current overrides. */
  override(overrides: LevelOverrides | null): void {
    const { topUpBelow, chargeTo } = this.ownTargets;
    this.overrides = overrides;
    this.ownTargets = targetsOf(this.levels, overrides);
    if (this.ownTargets.topUpBelow > topUpBelow || this.ownTargets.chargeTo > chargeTo)
      this.parts.record.outdateLastVisit();
  }
}
