/**
 * Assigns air time on a shared channel whose members are also connected by a fast network.
 *
 * The protocol assumes that a frame has left the air when it is received. The network copy arrives
 * much earlier, so an immediate reply would collide with the request, and a member that has only the
 * radio would hear neither. Each member therefore reserves the channel for every frame that it sends
 * or receives over the network. All see nearly the same order, so their frames follow one another.
 */

import { endToEndMs, type SharedProfile, USUAL_FRAME_BYTES } from './profile.ts';

/** The longest backlog, in typical frames. It holds the burst of one hand-over. */
const BACKLOG_FRAMES = 8;
/** Frame times for the original, its repetition and the jitter of the hold-off. */
const REPEATED_FRAMES = 3;

export class ChannelSchedule {
  /** The last frame came first over a network, so its sender keeps to the same schedule. */
  isAgreed = false;
  private readonly profile: SharedProfile;
  private readonly isRelayed: boolean;
  private freeAtMs = Number.NEGATIVE_INFINITY;

  constructor(profile: SharedProfile, isRelayed: boolean) {
    this.profile = profile;
    this.isRelayed = isRelayed;
  }

  /** Returns when a frame may go on the air, or null if it would be stale by then. */
  reserve(bytes: number, nowMs: number): number | null {
    const startMs = Math.max(nowMs, this.freeAtMs);
    if (startMs - nowMs > BACKLOG_FRAMES * this.durationMs(USUAL_FRAME_BYTES)) return null;
    this.freeAtMs = startMs + this.durationMs(bytes);
    return startMs;
  }

  /** A peer's frame has arrived. If that was over a network, its serial copy is still to come. */
  heard(bytes: number, isOverNetwork: boolean, nowMs: number): void {
    if (isOverNetwork) this.reserve(bytes, nowMs);
    this.isAgreed = isOverNetwork;
  }

  /**
   * Returns null if an unscheduled frame may be sent now, or else when to ask again. `fraction` is a
   * random number in [0, 1), so that waiting members do not all start when the backlog ends.
   */
  retryAtMs(nowMs: number, fraction: number): number | null {
    if (nowMs >= this.freeAtMs) return null;
    return this.freeAtMs + fraction * BACKLOG_FRAMES * this.durationMs(USUAL_FRAME_BYTES);
  }

  private durationMs(bytes: number): number {
    return (this.isRelayed ? REPEATED_FRAMES : 1) * endToEndMs(this.profile, bytes);
  }
}
