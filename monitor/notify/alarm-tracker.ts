/**
 * Decides which alarms an owner is told about, and when: one report when a cause has lasted, and
 * one when it is over. Consequences travel with their cause, and bursts are reported together.
 */

import { plainLine } from '../../src/common/plain-text.ts';
import { isOver, isRecovering } from '../view/alarm-end.ts';
import { type AlarmGroup, groupAlarms } from '../view/alarm-groups.ts';
import { problemKey } from '../view/alarm-records.ts';
import type { AlarmView, SwarmView } from '../view/view.ts';

export interface Report {
  readonly event: 'raised' | 'cleared';
  readonly groups: readonly AlarmGroup[];
}

interface Observation {
  /** All raised alarms, without the view's cap. */
  readonly alarms: readonly AlarmView[];
  readonly view: SwarmView;
  /** Whether an alarm results from a planned shutdown or from maintenance. */
  isPlanned(alarm: AlarmView): boolean;
}

interface Log {
  info(text: string): void;
  warn(text: string): void;
}

interface TrackedGroup {
  /** The alarm as last seen. It has consequences only while it is a cause. */
  group: AlarmGroup;
  /** What the owner was last told, or null. */
  reported: AlarmGroup | null;
  /** How much longer the alarm must be present before it is reported. */
  waitMs: number;
  seenMs: number;
  /** Null while the alarm is present, or absent without evidence that it is over. */
  overSinceMs: number | null;
}

/** Long enough for a cause and its consequences to meet, and for a quick restart to go unreported. */
export const GROUP_WAIT_MS = 10_000;
/** A consequence needs time to end after its cause. Alarms sent as events are shown for a minute. */
const ORPHAN_WAIT_MS = 90_000;
/** Short appearances of an alarm add up, unless they are this far apart. */
const FORGET_MS = 60_000;
/** How long an alarm must be over before it is cleared, by how often it was cleared recently. */
const CLEAR_WAITS_MS = [GROUP_WAIT_MS, GROUP_WAIT_MS, 5 * 60_000, 30 * 60_000];
const RECENT_MS = 3_600_000;
/** The rate limit for all reports together. Reports that have to wait are combined. */
const BURST_REPORTS = 10;
const REPORT_EVERY_MS = 60_000;
/** A pause of the process does not count as time in which an alarm was present. */
const MAX_STEP_MS = 2000;
/** After a pause this long, as in a suspend, every member seems silent until its next state. */
const LONG_PAUSE_MS = 60_000;
/** Long enough to reconnect and to receive a state from every member. */
const CATCH_UP_MS = 60_000;
/** A consequence that stays is reported after its cause is cleared, not before. */
const AFTER_CAUSE_MS = GROUP_WAIT_MS + MAX_STEP_MS;
/** An alarm is cleared before the next one with its ID is reported, or that would seem cleared. */
const BEFORE_NEXT_MS = GROUP_WAIT_MS - MAX_STEP_MS;
const MAX_ENTRIES = 20_000;

export class AlarmTracker {
  private readonly log: Log;
  private readonly entries = new Map<string, TrackedGroup>();
  private readonly recentClears = new Map<string, { count: number; atMs: number }>();
  private lastMs: number | null = null;
  private connectedAtMs: number | null = null;
  private caughtUpMs = Number.NEGATIVE_INFINITY;
  private budget = BURST_REPORTS;

  /** `reported` are the alarms that an earlier run reported and did not clear. */
  constructor(log: Log, reported: readonly AlarmGroup[] = []) {
    this.log = log;
    for (const group of reported)
      this.entries.set(problemKey(group.cause), {
        group,
        reported: group,
        waitMs: GROUP_WAIT_MS,
        seenMs: Number.NEGATIVE_INFINITY,
        overSinceMs: null,
      });
  }

  /** The alarms that were reported and not cleared, as they were reported. */
  get reported(): AlarmGroup[] {
    return [...this.entries.values()].flatMap(({ reported }) => reported ?? []);
  }

  /** Call about once a second, with a monotonic time. Returns the reports that are due. */
  update(observation: Observation, nowMs: number): Report[] {
    const elapsedMs = nowMs - (this.lastMs ?? nowMs);
    if (elapsedMs >= LONG_PAUSE_MS) this.caughtUpMs = nowMs + CATCH_UP_MS;
    const stepMs = Math.min(elapsedMs, MAX_STEP_MS);
    this.lastMs = nowMs;
    this.connectedAtMs = observation.view.broker.up ? (this.connectedAtMs ?? nowMs) : null;
    this.budget = Math.min(this.budget + stepMs / REPORT_EVERY_MS, BURST_REPORTS);
    const candidates = this.notePresent(observation, nowMs, stepMs);
    this.noteAbsent(observation.view, nowMs);
    if (this.budget < 1) return [];
    // A new problem goes last, so that it is the newest message on a phone.
    const reports: Report[] = [
      { event: 'cleared', groups: this.takeCleared(nowMs) },
      { event: 'raised', groups: this.takeRaised(candidates, nowMs) },
    ];
    const due = reports.filter(({ groups }) => groups.length > 0);
    this.budget -= due.length;
    return due;
  }

  /** Returns the causes that are news to the owner. */
  private notePresent(observation: Observation, nowMs: number, stepMs: number): TrackedGroup[] {
    const { alarms, view, isPlanned } = observation;
    const candidates: TrackedGroup[] = [];
    for (const group of groupAlarms(alarms)) {
      const { cause, consequences } = group;
      const isEnding = isRecovering(cause, view);
      // An alarm that the rate limit holds back must not be reported as "r1 is back online".
      const known = this.entries.get(problemKey(cause));
      const entry = this.see(isEnding && known && known.waitMs <= 0 ? known.group : group, nowMs);
      if (entry === null) continue;
      // Other alarms are frozen during an outage, and a stopping broker causes false ones.
      const isFrozen = !view.broker.up && cause.kind !== 'broker-down';
      const isQuiet = isFrozen || isPlanned(cause) || nowMs < this.caughtUpMs;
      if (isQuiet || !isNews(entry)) entry.waitMs = GROUP_WAIT_MS;
      else if (!isEnding) {
        entry.waitMs -= stepMs;
        candidates.push(entry);
      }
      for (const consequence of consequences) {
        const covered = this.see({ cause: consequence, consequences: [] }, nowMs);
        if (covered === null) continue;
        const isExplained = entry.reported !== null || isQuiet;
        if (isEnding) covered.waitMs = Math.max(covered.waitMs - stepMs, AFTER_CAUSE_MS);
        else covered.waitMs = isExplained ? ORPHAN_WAIT_MS : GROUP_WAIT_MS;
      }
    }
    return candidates;
  }

  private see(group: AlarmGroup, nowMs: number): TrackedGroup | null {
    const { id, code, severity, text, causedBy } = group.cause;
    const key = problemKey(group.cause);
    let entry = this.entries.get(key);
    if (entry === undefined && this.entries.size >= MAX_ENTRIES) return null;
    const isNew = !Number.isFinite(entry?.seenMs) || entry?.overSinceMs !== null;
    const previous = entry?.group.cause;
    const hasEscalated = severity === 'critical' && previous?.severity === 'warning';
    if (isNew || hasEscalated || code !== previous?.code) {
      const details = [
        severity,
        code,
        id,
        ...(causedBy === undefined ? [] : [`caused by ${causedBy}`]),
      ];
      this.log.warn(plainLine(`alarm raised: ${text} (${details.join(', ')})`));
    }
    entry ??= { group, reported: null, waitMs: GROUP_WAIT_MS, seenMs: nowMs, overSinceMs: null };
    this.entries.set(key, Object.assign(entry, { group, seenMs: nowMs, overSinceMs: null }));
    return entry;
  }

  private noteAbsent(view: SwarmView, nowMs: number): void {
    const connectedMs = nowMs - (this.connectedAtMs ?? nowMs);
    for (const [id, entry] of this.entries) {
      if (entry.seenMs === nowMs) continue;
      const { cause } = entry.group;
      if (entry.overSinceMs === null) {
        if (!isOver(cause, view, nowMs - entry.seenMs, connectedMs)) continue;
        entry.overSinceMs = nowMs;
        this.log.info(plainLine(`alarm cleared: ${cause.text} (${cause.id})`));
      }
      const isOld = entry.overSinceMs !== null && nowMs - entry.overSinceMs >= FORGET_MS;
      if (isOld && entry.reported === null && entry.waitMs > 0) this.entries.delete(id);
    }
    for (const [id, { atMs }] of this.recentClears)
      if (nowMs - atMs >= RECENT_MS && !this.entries.has(id)) this.recentClears.delete(id);
  }

  private takeRaised(candidates: readonly TrackedGroup[], nowMs: number): AlarmGroup[] {
    // An alarm that came and went while the rate limit held it back is still reported.
    const missed = [...this.entries.values()].filter(
      ({ seenMs, waitMs }) => seenMs !== nowMs && waitMs <= 0,
    );
    const batch = [...candidates.filter(({ waitMs }) => waitMs <= GROUP_WAIT_MS), ...missed];
    if (!batch.some(({ waitMs }) => waitMs <= 0)) return [];
    for (const entry of batch) {
      entry.reported = entry.group;
      entry.waitMs = GROUP_WAIT_MS;
    }
    return batch.map(({ group }) => group);
  }

  private takeCleared(nowMs: number): AlarmGroup[] {
    // The entry that had each ID last.
    const entries = [...this.entries.values()].sort((one, other) => one.seenMs - other.seenMs);
    const byId = new Map(entries.map((entry) => [entry.group.cause.id, entry]));
    const batch = [...this.entries].flatMap(([id, { group, reported, overSinceMs }]) => {
      if (reported === null || overSinceMs === null) return [];
      // An alarm that was reported before its cause appeared is cleared together with that cause.
      const cause = byId.get(group.cause.causedBy ?? '');
      if (cause?.reported && cause.overSinceMs === null) return [];
      const isReplaced = byId.get(group.cause.id)!.group !== group;
      const count = this.recentClears.get(id)?.count ?? 0;
      const waitMs = isReplaced
        ? BEFORE_NEXT_MS
        : (CLEAR_WAITS_MS[count] ?? CLEAR_WAITS_MS.at(-1)!);
      const sinceMs = Math.max(overSinceMs, cause?.overSinceMs ?? overSinceMs);
      const leftMs = waitMs - (nowMs - sinceMs);
      return leftMs <= GROUP_WAIT_MS ? [{ id, reported, count, leftMs }] : [];
    });
    if (!batch.some(({ leftMs }) => leftMs <= 0)) return [];
    for (const { id, count } of batch) {
      this.entries.delete(id);
      this.recentClears.set(id, { count: count + 1, atMs: nowMs });
    }
    return batch.map(({ reported }) => reported);
  }
}

/** A warning that becomes critical is reported again, once. */
function isNews({ group, reported }: TrackedGroup): boolean {
  if (reported === null) return true;
  return reported.cause.severity === 'warning' && group.cause.severity === 'critical';
}
