/**
 * Turns conditions into alarms, with hysteresis. A condition must last a while to raise an alarm
 * and be over for a while to clear it, because operators learn to ignore flapping alarms.
 */
import type { AlarmView } from '../view.ts';

export interface Condition extends Omit<AlarmView, 'sinceMs'> {
  /** How long the condition must last before the alarm is raised. */
  readonly graceMs: number;
  /** How long the alarm stays after the condition ends. */
  readonly holdMs: number;
  /** When the condition began. Defaults to when it was first seen. */
  readonly sinceMs?: number | null;
}

interface Raised {
  alarm: AlarmView;
  lastSeenMs: number;
  holdMs: number;
}

const MAX_KEPT = 20_000;

export class AlarmBoard {
  private readonly pending = new Map<string, number>();
  private readonly raised = new Map<string, Raised>();

  /**
   * Takes the current conditions and returns whether the alarms have changed. With `frozen`, the
   * swarm's state is unknown, so only the broker alarm can clear.
   */
  update(conditions: readonly Condition[], nowMs: number, frozen: boolean): boolean {
    let changed = false;
    const seen = new Set<string>();
    for (const condition of conditions) {
      seen.add(condition.id);
      if (this.see(condition, nowMs)) changed = true;
    }
    for (const id of this.pending.keys()) if (!seen.has(id)) this.pending.delete(id);
    for (const [id, { lastSeenMs, holdMs, alarm }] of this.raised) {
      if (seen.has(id) || nowMs - lastSeenMs < holdMs) continue;
      if (frozen && alarm.kind !== 'broker-down') continue;
      this.raised.delete(id);
      changed = true;
    }
    return changed;
  }

  /** The most severe first, then the oldest. */
  alarms(): AlarmView[] {
    const all = [...this.raised.values()].map(({ alarm }) => alarm);
    all.sort(
      (one, other) =>
        Number(other.severity === 'critical') - Number(one.severity === 'critical') ||
        one.sinceMs - other.sinceMs ||
        (one.id < other.id ? -1 : 1),
    );
    return all;
  }

  private see(condition: Condition, nowMs: number): boolean {
    const { graceMs, holdMs, sinceMs, ...shown } = condition;
    const { id } = condition;
    const known = this.raised.get(id);
    if (known) {
      known.lastSeenMs = nowMs;
      known.holdMs = holdMs;
      if (known.alarm.text === shown.text && known.alarm.severity === shown.severity) return false;
      known.alarm = { ...shown, sinceMs: known.alarm.sinceMs };
      return true;
    }
    const firstMs = this.pending.get(id) ?? nowMs;
    if (nowMs - firstMs < graceMs) {
      if (this.pending.size < MAX_KEPT) this.pending.set(id, firstMs);
      return false;
    }
    this.pending.delete(id);
    if (this.raised.size >= MAX_KEPT) return false;
    this.raised.set(id, {
      alarm: { ...shown, sinceMs: sinceMs ?? firstMs },
      lastSeenMs: nowMs,
      holdMs,
    });
    return true;
  }
}
