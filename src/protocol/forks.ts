/**
 * Finds members with a conflicting history, which separate repairs can create, and copies a history
 * that has been joined (docs/protocol.md, "Forks").
 *
 * Each side of a fork has its own majority, and knows nothing of the other's leases. Every sign of a
 * fork therefore restarts the quarantine of the passive pads. A zone that was never repaired sends
 * none of these frames, unless an operator probes a member.
 */
import type { CommittedChange } from './changes.ts';
import type { Context } from './context.ts';
import { type History, historyName, isJoin, isRepaired, joinEpochOf } from './history.ts';
import type { Beat, Copy, HistoryNotice } from './message.ts';
import type { Pad } from './pad.ts';
import type { MemberIndex } from './roster.ts';
import { dockedLeaseOf } from './timing.ts';

/** Announcements per docked lease. During a fork, several may be lost before a quarantine ends. */
const ANNOUNCEMENTS = { usual: 3, inFork: 12 } as const;

export class Forks {
  /** The history has a conflict that only an operator can resolve. */
  isForked = false;
  /** The last conflict that this member heard, and since when it has heard them without a pause. */
  private heard: {
    readonly atMs: number;
    readonly sinceMs: number;
    readonly isOpen: boolean;
  } | null = null;
  private announcedAtMs = Number.NEGATIVE_INFINITY;
  /** The version that the next announcement names for a peer that is behind; else null. */
  private peerVersion: number | null = null;
  /** The peers whose history is known to include this member's. */
  private readonly agreeing = new Set<MemberIndex>();
  /** The part of a prevailing history that has arrived. */
  private copy: { readonly joinEpoch: number; readonly history: History } | null = null;
  private readonly context: Context;
  private readonly pads: readonly Pad[];

  constructor(context: Context, pads: readonly Pad[]) {
    this.context = context;
    this.pads = pads;
  }

  private get hearsConflict(): boolean {
    const { now, timing } = this.context;
    return this.heard !== null && now - this.heard.atMs < dockedLeaseOf(timing);
  }

  /**
   * This member's history has a conflict and does not prevail. The other side may use the same
   * versions and epochs, so those prove nothing about a pending change (S7).
   */
  get isDisputed(): boolean {
    return this.isForked || this.copy !== null;
  }

  /** Of two conflicting histories, at least one has a repair, and its members speak first. */
  private get announces(): boolean {
    return this.hearsConflict || isRepaired(this.context.history);
  }

  /** The time between two announcements. */
  get intervalMs(): number {
    if (this.copy) return this.context.roundMs;
    const count = this.hearsConflict ? ANNOUNCEMENTS.inFork : ANNOUNCEMENTS.usual;
    return Math.max(2 * this.context.roundMs, dockedLeaseOf(this.context.timing) / count);
  }

  /** Whether a change from `peer` may extend this member's history. A join implies a conflict. */
  mayFollow(peer: MemberIndex, change: CommittedChange): boolean {
    return !(this.hearsConflict || this.isForked || isJoin(change)) || this.agreeing.has(peer);
  }

  /** Precedes a CHANGE or HAVE, so that its receivers can tell whether it belongs to their history. */
  vouch(version: number, position = 0): void {
    if (this.announces)
      this.context.answer({ name: 'history', position, durable: false }, this.notice(version));
  }

  /** A peer has sent something that another history would explain. */
  noteSuspect(): void {
    if (this.announces && !this.hearsConflict)
      this.schedule(this.announcedAtMs + this.context.roundMs);
  }

  /** A leader that lacks a repair may have a majority of missing robots, which grants leases too. */
  noteBeat({ roster }: Beat): void {
    const { history, version } = this.context;
    const known = roster?.version ?? 0;
    if (known < version && isRepaired(history.slice(known))) this.block(false);
  }

  /** This member or a peer has started, or has just become able to read the other's frames. */
  greet(): void {
    if (this.announces) this.schedule(this.context.now);
  }

  /** New disks that have vouched for each other start a second history, even without a repair. */
  announce(): void {
    if (this.context.version > 0) this.schedule(this.context.now);
  }

  /** The history has changed. A join settles every conflict that was heard before it. */
  noteNewHistory(isJoined: boolean): void {
    this.agreeing.clear();
    this.peerVersion = null;
    if (isJoined) {
      this.copy = null;
      this.heard = null;
      this.endFork();
      for (const pad of this.pads) pad.awaitForeignLeases('approaching');
    }
    if (this.announces) this.schedule(this.context.now + this.intervalMs);
  }

  handleHistory(from: MemberIndex, notice: HistoryNotice): void {
    const { history } = this.context;
    const { version, name, joinEpoch, conflict, conflictAgoMs, wants } = notice;
    const lead = joinEpoch - joinEpochOf(history);
    if (conflict !== 'none') this.block(conflict === 'open' && lead === 0, conflictAgoMs);
    if (wants > 0 && lead < 0) this.sendCopy(wants);
    if (version > history.length) this.schedule(this.announcedAtMs + this.context.roundMs);
    else if (name !== historyName(history, version)) {
      this.agreeing.delete(from);
      this.noteConflict(notice, lead);
    } else if (version === history.length) {
      this.agreeing.add(from);
      if (this.announces && !this.hearsConflict) this.noteAnnounced();
    }
  }

  /** `lead` is positive if the peer's history prevails, and negative if this member's does. */
  private noteConflict({ version, joinEpoch }: HistoryNotice, lead: number): void {
    const { heard, context } = this;
    const { now, timing } = context;
    const leaseMs = dockedLeaseOf(timing);
    const startsCopy = lead > 0 && joinEpoch > (this.copy?.joinEpoch ?? 0);
    const isNews = startsCopy || !this.hearsConflict;
    if (startsCopy) this.copy = { joinEpoch, history: [] };
    const sinceMs = heard && now - heard.atMs < leaseMs / ANNOUNCEMENTS.usual ? heard.sinceMs : now;
    // A peer that never copies the prevailing history needs an operator after all.
    const isOpen = lead === 0 || now - sinceMs > leaseMs;
    this.heard = { atMs: now, sinceMs, isOpen };
    this.peerVersion = version;
    this.block(isOpen);
    const gapMs = lead < 0 ? this.context.roundMs : this.intervalMs;
    this.schedule(isNews ? now : this.announcedAtMs + gapMs);
  }

  /** Returns the prevailing history once it is complete. */
  handleCopy({ joinEpoch, version, committed }: Copy): History | null {
    const { copy, context } = this;
    context.cancelAnswer('copy');
    if (joinEpoch !== copy?.joinEpoch || version !== copy.history.length + 1) return null;
    const history = [...copy.history, committed];
    if (joinEpochOf(history) === joinEpoch) return history;
    this.copy = { joinEpoch, history };
    this.schedule(context.now);
    return null;
  }

  onTimer(): void {
    const { context } = this;
    if (!this.hearsConflict) this.copy = null;
    context.send(this.notice(this.peerVersion ?? context.version));
    this.peerVersion = null;
    this.noteAnnounced();
  }

  /** No conflict has been heard for a docked lease, or a join has settled it. */
  endFork(): void {
    this.isForked = false;
    this.context.clearTimer('fork');
    this.context.news += 1;
  }

  /** `agoMs` is the age of a peer's report, which is repeated for a whole docked lease. */
  private block(needsOperator: boolean, agoMs = 0): void {
    const { context } = this;
    // The prevailing side waits one docked lease from now, so this side must not renew one.
    for (const pad of this.pads) pad.awaitForeignLeases(this.copy ? 'any' : 'approaching', agoMs);
    if (!needsOperator) return;
    this.isForked = true;
    context.news += 1;
    const untilMs = context.now + Math.max(0, dockedLeaseOf(context.timing) - agoMs);
    context.setTimer('fork', Math.max(untilMs, context.timers.get('fork') ?? untilMs));
  }

  private notice(version: number): HistoryNotice {
    const { history, now } = this.context;
    const heard = this.hearsConflict ? this.heard : null;
    return {
      kind: 'history',
      version,
      name: historyName(history, version),
      joinEpoch: joinEpochOf(history),
      conflict: !heard ? 'none' : heard.isOpen ? 'open' : 'settled',
      conflictAgoMs: heard ? Math.floor(now - heard.atMs) : 0,
      wants: this.copy ? this.copy.history.length + 1 : 0,
    };
  }

  private sendCopy(version: number): void {
    const { context } = this;
    const { history, self } = context;
    const committed = history[version - 1];
    if (!committed) return;
    const copy: Copy = { kind: 'copy', joinEpoch: joinEpochOf(history), version, committed };
    context.answer({ name: 'copy', position: self, durable: true }, copy);
  }

  /** One announcement serves all members with the same history. */
  private noteAnnounced(): void {
    const { context } = this;
    this.announcedAtMs = context.now;
    context.clearTimer('history');
    if (this.announces) this.schedule(context.now + this.intervalMs);
  }

  /** A random delay lets each member speak in turn, because not every peer hears the same ones. */
  private schedule(soonestMs: number): void {
    const { context } = this;
    const fromMs = Math.max(context.now, soonestMs);
    const spreadMs = context.timing.slotMs + context.answersMs;
    if ((context.timers.get('history') ?? Number.POSITIVE_INFINITY) > fromMs + spreadMs)
      context.setTimer('history', fromMs + spreadMs * context.fraction());
  }
}
