/**
 * Decides which of a member's links are lost, for the warning that redundancy is gone. This is only
 * an observer: a lost link is still used.
 *
 * UDP and serial links have no connection, and a connected broker may carry nothing. A link is
 * therefore also compared with the others. Silence alone proves nothing, because peers may be off.
 */

import type { MemberIndex, Timing } from '../../src/protocol/index.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { FrameHeader } from '../../src/wire/frame.ts';
import type { LinkStatus } from './link-status.ts';

interface LinkWatchOptions {
  readonly links: readonly Pick<LinkStatus, 'name' | 'transport'>[];
  readonly timing: Timing;
  readonly timeline: Timeline;
  /** A link was lost or has recovered. */
  readonly onChange: (link: LinkStatus) => void;
}

/** A link is silent after missing this many frames in a row, which random loss hardly does. */
const SILENT_FRAMES = 8;
/** Fewer are enough if the link itself has heard nothing, not even heartbeats. */
const CONFIRMING_FRAMES = 2;
/** A link is lost after this many seconds of failure, which outlasts a start or a reconnect. */
const LOST_SECONDS = 10;
/** Each relapse doubles the time that a link must work before it counts as recovered. */
const MAX_RELAPSES = 4;
const RELAPSE_WITHIN_MS = 600_000;
const TICK_MS = 1000;

const CONNECTING = 'not connected yet';
const SILENT = 'not receiving the frames that arrive on other links';

class WatchedLink {
  /** Why there is no connection, or null. */
  error: string | null = CONNECTING;
  /** The newest frame of each peer that the link has delivered. */
  readonly newest = new Map<MemberIndex, FrameHeader>();
  /** Frames that only other links have delivered since this link's last one. */
  missed = 0;
  missedAtMs = Number.NEGATIVE_INFINITY;
  /** Rises while the link fails and falls while it works, so a link that mostly fails is lost too. */
  failedSeconds = 0;
  /** Why the link is lost, or null. */
  lostReason: string | null = null;
  relapses = 0;
  recoveredAtMs = Number.NEGATIVE_INFINITY;

  get failure(): string | null {
    return this.error ?? (this.missed >= SILENT_FRAMES ? SILENT : null);
  }

  /** Whether the link has delivered this frame or a later one of the same peer. */
  hasDelivered({ source, boot, sequence }: FrameHeader): boolean {
    const last = this.newest.get(source);
    return last !== undefined && (last.boot - boot || last.sequence - sequence) >= 0;
  }
}

export class LinkWatch {
  private readonly options: LinkWatchOptions;
  private readonly links: readonly WatchedLink[];
  private isTicking = false;
  private isStopped = false;

  constructor(options: LinkWatchOptions) {
    this.options = options;
    this.links = options.links.map(() => new WatchedLink());
    this.scheduleTick();
  }

  /** A link counts as down from its disconnection, before that raises the alarm. */
  statuses(): LinkStatus[] {
    return this.links.map(({ failure, error, lostReason }, index) => {
      const reason = lostReason === null ? error : (failure ?? lostReason);
      const { name, transport } = this.options.links[index]!;
      return { name, transport, up: reason === null, reason };
    });
  }

  /** The names of the links that are lost. */
  get lost(): string[] {
    const { links } = this.options;
    return this.links.flatMap(({ lostReason }, at) => (lostReason === null ? [] : links[at]!.name));
  }

  get alarm(): string | null {
    const { lost } = this;
    if (lost.length === 0) return null;
    const left = this.links.length - lost.length;
    if (left === 0) return 'redundancy lost: all links are down';
    const verb = lost.length === 1 ? 'is' : 'are';
    return `redundancy ${left === 1 ? 'lost' : 'reduced'}: ${lost.join(' and ')} ${verb} down`;
  }

  /** `error` is null if the link has connected. */
  setConnection(index: number, error: string | null): void {
    const link = this.links[index]!;
    link.error = error;
    link.missed = 0;
    this.scheduleTick();
  }

  /** The link hears nothing. That is its fault only if other links go on delivering frames. */
  noteSilence(index: number): void {
    const link = this.links[index]!;
    link.missed = Math.max(link.missed, SILENT_FRAMES - CONFIRMING_FRAMES);
  }

  /** Records a peer's authentic frame. Returns false if the link has delivered a newer one. */
  delivered(index: number, header: FrameHeader): boolean {
    const link = this.links[index]!;
    if (link.hasDelivered(header)) return false;
    const { source, boot, sequence } = header;
    link.newest.set(source, { source, boot, sequence });
    link.missed = 0;
    for (const other of this.links)
      if (!other.hasDelivered(header)) this.noteMissing(other, source);
    return true;
  }

  /** Raises and clears no more alarms, because links are expected to close when a swarm stops. */
  stop(): void {
    this.isStopped = true;
  }

  private noteMissing(link: WatchedLink, source: MemberIndex): void {
    const { timeline, timing } = this.options;
    // A link that has delivered other peers works. This peer may have a swarm file without it.
    if (link.newest.size > 0 && !link.newest.has(source)) return;
    // A burst counts once, because a slow link is still carrying it.
    if (link.error !== null || timeline.nowMs < link.missedAtMs + timing.beatMs) return;
    link.missed += 1;
    link.missedAtMs = timeline.nowMs;
    if (link.missed >= SILENT_FRAMES) this.scheduleTick();
  }

  private scheduleTick(): void {
    const { timeline } = this.options;
    if (this.isTicking) return;
    this.isTicking = true;
    timeline.at(timeline.nowMs + TICK_MS, () => {
      if (this.isStopped) return;
      this.isTicking = false;
      for (const [index, link] of this.links.entries())
        if (this.tick(link)) this.options.onChange(this.statuses()[index]!);
      if (this.links.some(({ failedSeconds }) => failedSeconds > 0)) this.scheduleTick();
    });
  }

  /** Returns whether the link was lost or has recovered. */
  private tick(link: WatchedLink): boolean {
    const { nowMs } = this.options.timeline;
    const { failure, lostReason } = link;
    if (failure === null) {
      const recovery = lostReason === null ? 1 : 2 ** -link.relapses;
      link.failedSeconds = Math.max(0, link.failedSeconds - recovery);
      if (lostReason === null || link.failedSeconds > 0) return false;
      link.lostReason = null;
      link.recoveredAtMs = nowMs;
      return true;
    }
    link.failedSeconds = Math.min(LOST_SECONDS, link.failedSeconds + 1);
    if (lostReason !== null || link.failedSeconds < LOST_SECONDS) return false;
    const isRelapse = nowMs - link.recoveredAtMs < RELAPSE_WITHIN_MS;
    link.relapses = isRelapse ? Math.min(MAX_RELAPSES, link.relapses + 1) : 0;
    link.lostReason = failure;
    return true;
  }
}
