/**
 * Turns conditions into alarms, and links each alarm to its root cause.
 *
 * A condition must last a while to raise an alarm and be over for a while to clear it, because
 * operators learn to ignore flapping alarms.
 */

import { hasLapsed } from '../alarm-end.ts';
import { groupAlarms } from '../alarm-groups.ts';
import { type AlarmId, fixFields } from '../alarm-records.ts';
import type { AlarmView } from '../view.ts';
import type { Condition } from './condition.ts';

interface TrackedCondition {
  condition: Condition;
  readonly firstSeenMs: number;
  lastSeenMs: number;
  /** Whether the last update had the condition. */
  isCurrent: boolean;
  /** Null until the alarm is raised. */
  sinceMs: number | null;
  root: TrackedCondition | null;
  shown: AlarmView | null;
}

const MAX_KEPT = 20_000;
/** How long a consequence waits for a cause that is about to be raised. */
const MAX_DELAY_MS = 30_000;
/** Longer than any chain of causes. It also ends a cycle. */
const MAX_DEPTH = 5;

export class AlarmBoard {
  private readonly entries = new Map<AlarmId, TrackedCondition>();
  private raisedCount = 0;

  /**
   * Takes the current conditions and returns whether the alarms have changed. With `frozen`, the
   * swarm's state is unknown, so only the broker alarm can clear.
   */
  update(conditions: readonly Condition[], nowMs: number, frozen: boolean): boolean {
    const { entries } = this;
    for (const entry of entries.values()) entry.isCurrent = false;
    for (const condition of conditions) this.see(condition, nowMs);
    for (const [id, { isCurrent, sinceMs, lastSeenMs, condition }] of entries) {
      if (isCurrent) continue;
      if (sinceMs === null || hasLapsed(condition, nowMs - lastSeenMs, frozen)) entries.delete(id);
    }
    // Raising a cause releases the consequences that wait for it.
    while (this.raiseDue(nowMs));
    if (!frozen) this.link();
    return this.show();
  }

  readonly isRaised = (id: AlarmId): boolean => this.entries.get(id)?.sinceMs != null;

  /** Causes by severity, then by age. Each cause is followed by its consequences. */
  alarms(): AlarmView[] {
    const all = [...this.entries.values()].flatMap(({ shown }) => shown ?? []);
    all.sort(
      (one, other) =>
        Number(other.severity === 'critical') - Number(one.severity === 'critical') ||
        one.sinceMs - other.sinceMs ||
        (one.id < other.id ? -1 : 1),
    );
    return groupAlarms(all).flatMap(({ cause, consequences }) => [cause, ...consequences]);
  }

  private see(condition: Condition, nowMs: number): void {
    const { id, mode } = condition;
    const known = this.entries.get(id);
    if ((mode === 'unconfirmed' || mode === 'recovering') && known?.sinceMs == null) return;
    if (known) Object.assign(known, { condition, lastSeenMs: nowMs, isCurrent: true });
    else if (this.entries.size < MAX_KEPT)
      this.entries.set(id, {
        condition,
        firstSeenMs: nowMs,
        lastSeenMs: nowMs,
        isCurrent: true,
        sinceMs: null,
        root: null,
        shown: null,
      });
  }

  /** Returns whether it raised any alarm. */
  private raiseDue(nowMs: number): boolean {
    let hasRaised = false;
    for (const entry of this.entries.values()) {
      const { condition, firstSeenMs } = entry;
      const overdueMs = nowMs - firstSeenMs - condition.graceMs;
      if (entry.sinceMs !== null || overdueMs < 0) continue;
      const isHeldBack = this.rootOf(entry)
        ? condition.mode === 'covered'
        : overdueMs < MAX_DELAY_MS && condition.causes?.some((id) => this.entries.has(id));
      if (isHeldBack) continue;
      entry.sinceMs = condition.sinceMs ?? firstSeenMs;
      hasRaised = true;
    }
    return hasRaised;
  }

  private rootOf(entry: TrackedCondition, depth = 0): TrackedCondition | null {
    if (depth === MAX_DEPTH) return null;
    for (const id of entry.condition.causes ?? []) {
      const cause = this.entries.get(id);
      if (!cause || cause === entry) continue;
      const root = this.rootOf(cause, depth + 1) ?? (cause.sinceMs === null ? null : cause);
      if (root) return root;
    }
    // A consequence needs a moment to follow a cause that has just ended.
    const { root } = entry;
    const isEnding = root && (!root.isCurrent || root.condition.mode === 'recovering');
    return isEnding && this.entries.get(root.condition.id) === root ? root : null;
  }

  private link(): void {
    const all = [...this.entries.values()];
    const roots = new Map(all.map((entry) => [entry, this.rootOf(entry)]));
    const explaining = new Set(all.map((entry) => (entry.isCurrent ? roots.get(entry) : null)));
    const isRecovered = (entry: TrackedCondition) =>
      entry.condition.mode === 'recovering' && !explaining.has(entry);
    for (const entry of all) {
      const found = roots.get(entry);
      const root = found && !roots.get(found) && !isRecovered(found) ? found : null;
      // An alarm that is only being held must not become a new root when its cause clears.
      const isOrphan = !entry.isCurrent && entry.root !== null && root === null;
      if (isRecovered(entry) || isOrphan) this.entries.delete(entry.condition.id);
      entry.root = root;
    }
    for (const entry of this.entries.values())
      if (entry.root && !this.entries.has(entry.root.condition.id)) entry.root = null;
  }

  /** Updates the views of the raised alarms, and returns whether any has changed. */
  private show(): boolean {
    const raised = [...this.entries.values()].filter(({ sinceMs }) => sinceMs !== null);
    const critical = new Set<TrackedCondition | null>();
    for (const entry of raised)
      if (entry.condition.severity === 'critical') critical.add(entry).add(entry.root);
    let changed = raised.length !== this.raisedCount;
    this.raisedCount = raised.length;
    for (const entry of raised) {
      const { id, kind, code, mode, zone, member, pad, text, fix, effects = [] } = entry.condition;
      const alarm: AlarmView = {
        id,
        kind,
        // Recovery is the end of the same problem, not a new one.
        code: mode === 'recovering' ? (entry.shown?.code ?? code) : code,
        severity: critical.has(entry) ? 'critical' : 'warning',
        sinceMs: entry.sinceMs!,
        zone,
        member,
        pad,
        text,
        ...fixFields(fix),
        ...(entry.root && { causedBy: entry.root.condition.id }),
        ...(entry.condition.deferred && { deferred: true }),
        ...(effects.length > 0 && { effects }),
      };
      if (entry.shown && isSame(entry.shown, alarm)) continue;
      entry.shown = alarm;
      changed = true;
    }
    return changed;
  }
}

function isSame(one: AlarmView, other: AlarmView): boolean {
  return (
    one.code === other.code &&
    one.text === other.text &&
    one.mend === other.mend &&
    one.severity === other.severity &&
    one.causedBy === other.causedBy &&
    one.deferred === other.deferred &&
    one.member === other.member &&
    one.pad === other.pad &&
    one.effects?.join() === other.effects?.join()
  );
}
