/** Raises and clears a robot's alarms about its gauge and about a worn battery. */
import type { AlarmCode } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import type { BodyReport } from '../body.ts';
import type { Estimator } from './estimator.ts';
import { SAME_LEVEL } from './gauge.ts';

/**
 * A gauge is frozen when work that usually takes `percent` has not moved it. That time is bounded in
 * multiples of `settleMs`: from ten minutes to four hours by default.
 */
const FROZEN = { percent: 30, minSettles: 200, maxSettles: 4800 } as const;
/** With an offset of this many points, the gauge shows hardly any of a charge, until that is timed. */
const BIASED_PERCENT = 40;
/** With these alarms, the body itself says why its gauge is silent. */
const GAUGE_FAILURES: readonly unknown[] = ['gauge-silent', 'battery-sensor-failed'];

const minutes = (ms: number): string => `${Math.ceil(ms / 60_000)}m`;

export class BatteryAlarms {
  /** When the gauge will count as frozen unless it moves; infinite for never. */
  dueMs = Number.POSITIVE_INFINITY;
  private workingSinceMs = Number.POSITIVE_INFINITY;
  /** The need for which `battery-worn` was raised; 0 without that alarm. */
  private unmetPercent = 0;
  private readonly estimator: Estimator;
  private readonly alarms: ActiveAlarms;
  private readonly settleMs: number;

  constructor(estimator: Estimator, alarms: ActiveAlarms, settleMs: number) {
    this.estimator = estimator;
    this.alarms = alarms;
    this.settleMs = settleMs;
  }

  update(report: BodyReport, isWorking: boolean, nowMs: number): void {
    const isFrozen = this.isFrozen(isWorking && report.activity !== 'idle', nowMs);
    this.alarms.set('gauge', isFrozen ? 'gauge-frozen' : this.gaugeProblem(report));
    this.updateWear(report.needPercent);
    this.updateTime();
  }

  private updateTime(): void {
    const { alarms } = this;
    const { betterMs, statedMs } = this.estimator.time;
    const reason =
      betterMs &&
      `the charges of ${alarms.id} suggest "charge: ${minutes(betterMs)}" for its battery, but the swarm file states ${minutes(statedMs!)}`;
    if (reason) alarms.set('time', 'charge-time-wrong', null, reason);
    else alarms.set('time', null);
  }

  private isFrozen(isWorking: boolean, nowMs: number): boolean {
    const { settleMs } = this;
    const { gauge, percent, rates, review } = this.estimator;
    const pointMs = rates.isMeasured('working') ? review.workPointMs : null;
    const never = Number.POSITIVE_INFINITY;
    const isWatched = isWorking && percent !== null && settleMs > 0;
    this.workingSinceMs = isWatched ? Math.min(this.workingSinceMs, nowMs) : never;
    const usualMs = (FROZEN.percent + 2 * (gauge.step - 1)) * (pointMs ?? never);
    const maxMs = FROZEN.maxSettles * settleMs * Math.max(1, gauge.step / 10);
    const sinceMs = Math.max(this.workingSinceMs, gauge.changedAtMs);
    const atMs = sinceMs + Math.min(Math.max(usualMs, FROZEN.minSettles * settleMs), maxMs);
    this.dueMs = nowMs < atMs ? atMs : never;
    return nowMs >= atMs;
  }

  private gaugeProblem({ alarmCode }: BodyReport): AlarmCode | null {
    const { gauge, kind, time, full } = this.estimator;
    if (gauge.problem === 'gauge-silent' && GAUGE_FAILURES.includes(alarmCode)) return null;
    const isBiased = kind.followsVoltage && kind.lift >= BIASED_PERCENT;
    return (
      gauge.problem ??
      (isBiased && !time.statedMs && !full.limit && !full.hasTested() ? 'gauge-biased' : null)
    );
  }

  /** The alarm stays between jobs, or every job would send a notification. */
  private updateWear(needPercent: number | undefined): void {
    const { alarms } = this;
    const { limit, gauge, kind, percent } = this.estimator;
    const need = Math.min(needPercent ?? this.unmetPercent, 100);
    const lacking = need - gauge.step - SAME_LEVEL;
    // One high reading drops the limit, but only a level near the need shows a better battery.
    if (lacking <= (limit ?? percent ?? 0)) {
      this.unmetPercent = 0;
      alarms.set('wear', null);
    }
    // A gauge that reads high on the charger also reads low under load.
    if (lacking > (limit ?? 100) + kind.lift && !alarms.has('wear')) {
      this.unmetPercent = need;
      const reason = `the battery of ${alarms.id} is full at ${Math.round(limit!)} %, but its job needs ${needPercent} %`;
      alarms.set('wear', 'battery-worn', null, reason);
    }
  }
}
