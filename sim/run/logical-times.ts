/**
 * The Lamport clocks of a recorded swarm. The recorder keeps them, because the protocol needs none
 * and its frames carry no timestamp.
 *
 * A restarted member continues from its old time: its disk carries its knowledge forward, and its
 * earlier frames may still arrive.
 */
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { hear, START, tick } from './lamport.ts';

export class LogicalTimes {
  /** By member: the time of its latest event. */
  private readonly members = new Map<string, number>();
  /**
   * By frame name: when the frame was sent. Entries are never dropped, because any frame may be
   * replayed. If a name repeats after a disk loss, the later time is valid for both frames, since
   * the sender's clock only increases.
   */
  private readonly frames = new Map<string, number>();

  /** Stamps a member's event. One that names a frame counts as receiving it, accepted or not. */
  ofEvent(member: string, event: TraceEvent): number {
    const sent = 'frame' in event && event.frame ? this.frames.get(event.frame) : undefined;
    const time = hear(this.members.get(member) ?? START, sent ?? START);
    this.members.set(member, time);
    if (event.event === 'tx') this.frames.set(event.frame, time);
    return time;
  }

  /**
   * Stamps an event of the world. It is ordered between the earlier and later events of the
   * `affected` members. An event that affects no member follows everything so far and advances no
   * clock.
   */
  ofWorld(affected: readonly string[]): number {
    const before =
      affected.length === 0
        ? [...this.members.values()]
        : affected.map((member) => this.members.get(member) ?? START);
    const time = tick(Math.max(START, ...before));
    for (const member of affected) this.members.set(member, time);
    return time;
  }
}
