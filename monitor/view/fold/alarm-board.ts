/**
 * Turns conditions into alarms, and links each alarm to its root cause.
 *
 * A condition must last a while to raise an alarm and be over for a while to clear it, because
 * operators learn to ignore flapping alarms. An alarm from before a gap is awaited: if its condition
 * is found again, it continues with its start.
 */

import { hasEndedInGap } from '../alarm-end.ts';
import { groupAlarms } from '../alarm-groups.ts';
import { type AlarmId, fixFields, problemKey } from '../alarm-records.ts';
import { CATCH_UP_MS } from '../records.ts';
import type { AlarmView, BrokerView, SwarmView } from '../view.ts';
import type { Condition } from './condition.ts';

class TrackedCondition {
  condition: Condition;
  readonly firstSeenMs: number;
  lastSeenMs: number;
  /** Whether the last update had the condition. */
  isCurrent = true;
  /** Null until the alarm is raised. */
  sinceMs: number | null = null;
  isStartMissed = false;
  /** Its start comes from the history, which is not affected by a step of this run's clock. */
  isRecalled = false;
  root: TrackedCondition | null = null;
  shown: AlarmView | null = null;

  constructor(condition: Condition, nowMs: number) {
    this.condition = condition;
    this.firstSeenMs = nowMs;
    this.lastSeenMs = nowMs;
  }
}

interface AwaitedAlarm {
  alarm: AlarmView;
  readonly isRecalled: boolean;
}

const MAX_KEPT = 20_000;
/** How long a consequence waits for a cause that is about to be raised. */
const MAX_DELAY_MS = 30_000;
/** An awaited alarm has served its grace period. This only outlasts the first connection attempt. */
const AWAITED_GRACE_MS = 1000;
/** Longer than any chain of causes. It also ends a cycle. */
const MAX_DEPTH = 5;

export class AlarmBoard {
  private readonly entries = new Map<AlarmId, TrackedCondition>();
  /** By `problemKey`. */
  private readonly awaited = new Map<string, AwaitedAlarm>();
  private raisedCount = 0;
  private hasConnected = false;

  /** Takes the alarms that were raised when an earlier run ended. */
  recall(alarms: readonly AlarmView[]): void {
    for (const alarm of alarms) this.awaited.set(problemKey(alarm), { alarm, isRecalled: true });
  }

  /** The connection is lost. Conditions that rest on a timer will need time to be found again. */
  noteGap(): void {
    for (const { shown: alarm, isRecalled } of this.entries.values())
      if (alarm && alarm.kind !== 'broker-down')
        this.awaited.set(problemKey(alarm), { alarm, isRecalled });
  }

  /** The fold's times are about to be shown this much later. */
  noteClockStep(byMs: number): void {
    for (const entry of this.entries.values()) if (entry.isRecalled) entry.sinceMs! -= byMs;
    for (const one of this.awaited.values())
      if (one.isRecalled) one.alarm = { ...one.alarm, sinceMs: one.alarm.sinceMs - byMs };
  }

  awaitedKeys(): ReadonlySet<string> {
    return new Set(this.awaited.keys());
  }

  /** Stops awaiting the alarms that have continued, or are known to have ended. */
  settleAwaited(viewOf: () => SwarmView): void {
    if (this.awaited.size === 0) return;
    const view = viewOf();
    const connectedMs = view.broker.up ? view.atMs - view.broker.sinceMs : 0;
    const found = new Map(
      [...this.entries.values()].map((one) => [problemKey(one.condition), one]),
    );
    for (const [key, { alarm }] of this.awaited) {
      const entry = found.get(key);
      const isSettled = entry
        ? entry.sinceMs !== null && entry.isCurrent && connectedMs >= CATCH_UP_MS
        : hasEndedInGap(alarm, view, connectedMs) ||
          (alarm.kind === 'broker-down' && view.broker.up);
      if (isSettled) this.awaited.delete(key);
    }
  }

  /**
   * Takes the current conditions and returns whether the alarms have changed. Without the broker,
   * the swarm's state is unknown, so no alarm can clear.
   */
  update(conditions: readonly Condition[], nowMs: number, broker: BrokerView): boolean {
    const { entries } = this;
    const frozen = !broker.up;
    this.hasConnected ||= broker.up;
    for (const entry of entries.values()) entry.isCurrent = false;
    for (const condition of conditions) this.see(condition, nowMs);
    for (const [id, { isCurrent, sinceMs, lastSeenMs, condition }] of entries) {
      if (isCurrent) continue;
      const hasLapsed = !frozen && nowMs - lastSeenMs >= condition.holdMs;
      if (sinceMs === null || hasLapsed) entries.delete(id);
    }
    // Raising a cause releases the consequences that wait for it.
    while (this.raiseDue(nowMs, broker));
    if (!frozen) this.link();
    return this.show(broker.up && nowMs - broker.sinceMs < CATCH_UP_MS);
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
    const needsAlarm =
      mode === 'recovering' || (mode === 'unconfirmed' && !this.awaitedOf(condition));
    if (needsAlarm && known?.sinceMs == null) return;
    if (known) Object.assign(known, { condition, lastSeenMs: nowMs, isCurrent: true });
    else if (this.entries.size < MAX_KEPT)
      this.entries.set(id, new TrackedCondition(condition, nowMs));
  }

  private awaitedOf(condition: Condition): AwaitedAlarm | undefined {
    return this.awaited.size === 0 ? undefined : this.awaited.get(problemKey(condition));
  }

  /** Returns whether it raised any alarm. */
  private raiseDue(nowMs: number, broker: BrokerView): boolean {
    let hasRaised = false;
    for (const entry of this.entries.values()) {
      const { condition, firstSeenMs } = entry;
      const awaited = this.awaitedOf(condition);
      const isShortened = awaited && Number.isFinite(condition.graceMs);
      const graceMs = Math.min(condition.graceMs, isShortened ? AWAITED_GRACE_MS : Infinity);
      const overdueMs = nowMs - firstSeenMs - graceMs;
      if (entry.sinceMs !== null || overdueMs < 0) continue;
      const isHeldBack = this.rootOf(entry)
        ? condition.mode === 'covered'
        : overdueMs < MAX_DELAY_MS && condition.causes?.some((id) => this.entries.has(id));
      if (isHeldBack) continue;
      const sinceMs = condition.sinceMs ?? firstSeenMs;
      const isFoundAfterGap = broker.up
        ? sinceMs >= broker.sinceMs && sinceMs - broker.sinceMs < CATCH_UP_MS
        : !this.hasConnected;
      entry.sinceMs = awaited?.alarm.sinceMs ?? sinceMs;
      entry.isRecalled = awaited?.isRecalled ?? false;
      entry.isStartMissed = awaited
        ? awaited.alarm.isSinceUnknown === true
        : isFoundAfterGap || condition.sinceMs === null;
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
  private show(isCatchingUp: boolean): boolean {
    const raised = [...this.entries.values()].filter(({ sinceMs }) => sinceMs !== null);
    const critical = new Set<TrackedCondition | null>();
    for (const entry of raised)
      if (entry.condition.severity === 'critical') critical.add(entry).add(entry.root);
    let changed = raised.length !== this.raisedCount;
    this.raisedCount = raised.length;
    for (const entry of raised) {
      const { id, kind, code, mode, zone, member, pad, text, fix, effects = [] } = entry.condition;
      // Its member may be about to reconnect.
      const isDoubtful = isCatchingUp && entry.isRecalled && mode === 'unconfirmed';
      const alarm: AlarmView = {
        id,
        kind,
        // Recovery is the end of the same problem, not a new one.
        code: mode === 'recovering' ? (entry.shown?.code ?? code) : code,
        severity: critical.has(entry) ? 'critical' : 'warning',
        sinceMs: entry.sinceMs!,
        ...(entry.isStartMissed && { isSinceUnknown: true }),
        zone,
        member,
        pad,
        text,
        ...fixFields(fix),
        ...(entry.root && { causedBy: entry.root.condition.id }),
        ...((entry.condition.deferred || isDoubtful) && { deferred: true }),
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
    one.sinceMs === other.sinceMs &&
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
