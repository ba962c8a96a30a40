/**
 * Decides which of a member's links are lost, for the warning that redundancy is gone. This is only
 * an observer: a lost link is still used.
 *
 * UDP and serial links have no connection, and a connected broker may carry nothing. A link is
 * therefore also compared with the others. Silence alone proves nothing, because peers may be off.
 *
 * A swarm with a hub gets UDP whether or not its network allows it. Its members therefore remember
 * which paths have worked. A link that misses frames only on other paths is blocked, but not lost.
 */

import type { MemberIndex, Timing } from '../../src/protocol/index.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { LinkStatus } from '../../src/runtime/member-state.ts';
import type { FrameHeader } from '../../src/wire/frame.ts';

/** The paths that have delivered frames, and whose loss has not been reported. */
export interface LinkMemory {
  readonly paths: readonly string[];
  save(paths: readonly string[]): void;
}

export interface LinkLabel extends Pick<LinkStatus, 'name' | 'transport'> {
  readonly isUnicast?: boolean | undefined;
}

interface LinkWatchOptions {
  readonly links: readonly LinkLabel[];
  readonly timing: Timing;
  readonly timeline: Timeline;
  /** These members lose their broker accounts, so no link has to deliver their frames. */
  readonly removed: ReadonlySet<MemberIndex>;
  /** Without it, every link is expected to work. */
  readonly memory: LinkMemory | null;
  /** `link` was lost or has recovered. It is null if only `blocked` has changed. */
  readonly onChange: (link: LinkStatus | null) => void;
}

/** A link is silent after missing this many frames in a row, which random loss hardly does. */
const SILENT_FRAMES = 8;
/** Fewer are enough if the link itself has heard nothing, not even heartbeats. */
const CONFIRMING_FRAMES = 2;
/** A link is lost after this many seconds of failure, which outlasts a reconnect. */
const LOST_SECONDS = 10;
/** After a boot, the first connection also waits for the Wi-Fi, and perhaps for the hub's own boot. */
const FIRST_CONNECTION_MS = 60_000;
/** Each relapse doubles the time that a link must work before it counts as recovered. */
const MAX_RELAPSES = 4;
const RELAPSE_WITHIN_MS = 600_000;
const TICK_MS = 1000;

const CONNECTING = 'not connected yet';
const SILENT = 'not receiving the frames that arrive on other links';
const BLOCKED = 'not receiving from every member; the network may block this link';

/** The way of frames to this member: a whole link, or that link from one peer. */
interface Path {
  /** Frames that only other links have delivered since this path's last one. */
  missed: number;
  missedAtMs: number;
  isExpected: boolean;
}

class WatchedLink {
  /** Firewalls and client isolation block UDP between some members and not between others. */
  readonly hasPathPerPeer: boolean;
  readonly paths = new Map<string, Path>();
  /** Why the link hears nothing, not even heartbeats, or null. */
  silence: string | null = null;
  /** Why there is no connection, or null. */
  error: string | null = CONNECTING;
  hasConnected = false;
  /** The newest frame of each peer that the link has delivered. */
  readonly newest = new Map<MemberIndex, FrameHeader>();
  /** Rises while the link fails and falls while it works, so a link that mostly fails is lost too. */
  failedSeconds = 0;
  /** Why the link is lost, or null. */
  lostReason: string | null = null;
  relapses = 0;
  recoveredAtMs = Number.NEGATIVE_INFINITY;
  readonly name: string;

  constructor({ name, isUnicast = false }: LinkLabel, memory: LinkMemory | null) {
    this.name = name;
    this.hasPathPerPeer = memory !== null && isUnicast;
    for (const key of memory?.paths ?? [name])
      if (key === name || key.startsWith(`${name} `)) this.path(key).isExpected = true;
  }

  get failure(): string | null {
    return this.error ?? (this.silentPaths.some(({ isExpected }) => isExpected) ? SILENT : null);
  }

  /** Why the link is down without having failed, or null. */
  get blockage(): string | null {
    if (this.hasPathPerPeer && this.silence !== null) return this.silence;
    return this.silentPaths.some(({ isExpected }) => !isExpected) ? BLOCKED : null;
  }

  private get silentPaths(): Path[] {
    return [...this.paths.values()].filter(({ missed }) => missed >= SILENT_FRAMES);
  }

  pathFrom(peer: MemberIndex): Path {
    return this.path(this.hasPathPerPeer ? `${this.name} ${peer}` : this.name);
  }

  private path(key: string): Path {
    if (!this.paths.has(key))
      this.paths.set(key, { missed: 0, missedAtMs: Number.NEGATIVE_INFINITY, isExpected: false });
    return this.paths.get(key)!;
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
  private readonly startedAtMs: number;
  private reportedBlocked = '';
  private isTicking = false;
  private isStopped = false;

  constructor(options: LinkWatchOptions) {
    this.options = options;
    this.startedAtMs = options.timeline.nowMs;
    this.links = options.links.map((link) => new WatchedLink(link, options.memory));
    this.scheduleTick();
  }

  /** A link counts as down from its disconnection, before that raises the alarm. */
  statuses(): LinkStatus[] {
    return this.links.map(({ failure, error, blockage, lostReason }, index) => {
      const reason = lostReason === null ? (error ?? blockage) : (failure ?? lostReason);
      const { name, transport } = this.options.links[index]!;
      return { name, transport, up: reason === null, reason };
    });
  }

  /** The names of the links that are lost. */
  get lost(): string[] {
    return this.links.flatMap(({ name, lostReason }) => (lostReason === null ? [] : name));
  }

  /** The names of the links that are down without an alarm. */
  get blocked(): string[] {
    return this.links.flatMap(({ name, blockage, lostReason }) =>
      blockage !== null && lostReason === null ? name : [],
    );
  }

  /** Whether no link is left. A blocked link counts only until a lost one has reconnected. */
  get isCutOff(): boolean {
    const left = this.links.filter(({ lostReason }) => lostReason === null);
    const isUseless = (link: WatchedLink): boolean =>
      left.includes(link) ? link.hasPathPerPeer && link.silence !== null : link.failure !== null;
    return left.length === 0 || this.links.every(isUseless);
  }

  get alarm(): string | null {
    const { lost } = this;
    if (lost.length === 0) return null;
    const left = this.links.length - lost.length;
    if (this.isCutOff) return 'redundancy lost: all links are down';
    const verb = lost.length === 1 ? 'is' : 'are';
    return `redundancy ${left === 1 ? 'lost' : 'reduced'}: ${lost.join(' and ')} ${verb} down`;
  }

  /** `error` is null if the link has connected. */
  setConnection(index: number, error: string | null): void {
    const link = this.links[index]!;
    link.error = error;
    // The wait for the first connection is no failure.
    if (error === null && !link.hasConnected && link.lostReason === null) link.failedSeconds = 0;
    link.hasConnected ||= error === null;
    link.silence = null;
    // Hearing one peer again proves nothing about a peer that is known to be missing.
    for (const path of link.paths.values())
      if (!link.hasPathPerPeer || path.missed < SILENT_FRAMES) path.missed = 0;
    this.scheduleTick();
  }

  /** The link hears nothing. That is its fault only if other links go on delivering frames. */
  noteSilence(index: number, reason: string): void {
    const link = this.links[index]!;
    link.silence = reason;
    for (const path of link.paths.values())
      path.missed = Math.max(path.missed, SILENT_FRAMES - CONFIRMING_FRAMES);
    this.scheduleTick();
  }

  /** An idle peer sends nothing else that could show that its path works. */
  noteHeartbeat(index: number, peer: MemberIndex): void {
    const link = this.links[index]!;
    if (link.hasPathPerPeer) this.noteWorking(link.pathFrom(peer));
  }

  /** Records a peer's authentic frame. Returns false if the link has delivered a newer one. */
  delivered(index: number, header: FrameHeader): boolean {
    const link = this.links[index]!;
    if (link.hasDelivered(header)) return false;
    const { source, boot, sequence } = header;
    link.newest.set(source, { source, boot, sequence });
    this.noteWorking(link.pathFrom(source));
    for (const other of this.links)
      if (!other.hasDelivered(header)) this.noteMissing(other, source);
    return true;
  }

  /** Raises and clears no more alarms, because links are expected to close when a swarm stops. */
  stop(): void {
    this.isStopped = true;
  }

  private noteWorking(path: Path): void {
    if (!path.isExpected) this.scheduleTick();
    path.missed = 0;
    path.isExpected = true;
  }

  private noteMissing(link: WatchedLink, source: MemberIndex): void {
    const { timeline, timing, removed } = this.options;
    if (removed.has(source)) return;
    // A link that has delivered other peers works. This peer may have a swarm file without it.
    if (!link.hasPathPerPeer && link.newest.size > 0 && !link.newest.has(source)) return;
    const path = link.pathFrom(source);
    // A burst counts once, because a slow link is still carrying it.
    if (link.error !== null || timeline.nowMs < path.missedAtMs + timing.beatMs) return;
    path.missed += 1;
    path.missedAtMs = timeline.nowMs;
    if (path.missed >= SILENT_FRAMES) this.scheduleTick();
  }

  private scheduleTick(): void {
    const { timeline } = this.options;
    if (this.isTicking) return;
    this.isTicking = true;
    timeline.at(timeline.nowMs + TICK_MS, () => {
      if (this.isStopped) return;
      this.isTicking = false;
      for (const [index, link] of this.links.entries())
        if (this.tick(link))
          this.options.onChange({ ...this.statuses()[index]!, up: link.lostReason === null });
      this.remember();
      const blocked = this.blocked.join();
      if (blocked !== this.reportedBlocked) this.options.onChange(null);
      this.reportedBlocked = blocked;
      if (this.links.some(({ failedSeconds }) => failedSeconds > 0)) this.scheduleTick();
    });
  }

  /** Omits a link that has fallen silent, so that a restart does not raise its alarm again. */
  private remember(): void {
    this.options.memory?.save(
      this.links
        .flatMap(({ lostReason, paths }) => (lostReason === SILENT ? [] : [...paths]))
        .flatMap(([key, { isExpected }]) => (isExpected ? key : [])),
    );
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
    if (!link.hasConnected && nowMs - this.startedAtMs < FIRST_CONNECTION_MS) return false;
    const isRelapse = nowMs - link.recoveredAtMs < RELAPSE_WITHIN_MS;
    link.relapses = isRelapse ? Math.min(MAX_RELAPSES, link.relapses + 1) : 0;
    link.lostReason = failure;
    return true;
  }
}
