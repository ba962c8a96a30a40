/**
 * S4 for frames: an incarnation accepts each frame at most once, so replays and duplicates have no
 * effect (protocol.md, "Problem and system model", and the replay guard in wire.md). HELLO and
 * WELCOME use nonces instead.
 *
 * Enabled only if frames can repeat, because it adds work to every delivery.
 */
import { frameName } from '../../src/runtime/frame-name.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';

/** The check remembers at least this many of each member's newest frames. */
const KEPT = 8192;

/** Sequence numbers of frames, by source and boot. */
class Frames {
  count = 0;
  private readonly sequences = new Map<number, Set<number>>();

  has({ source, boot, sequence }: Frame): boolean {
    return this.sequences.get((source << 16) | boot)?.has(sequence) ?? false;
  }

  /** Returns false if the frame was already in the set. */
  add({ source, boot, sequence }: Frame): boolean {
    const known = this.sequences.getOrInsertComputed((source << 16) | boot, () => new Set());
    const before = known.size;
    this.count += 1;
    return known.add(sequence).size > before;
  }
}

export class AtMostOnceDelivery extends Check {
  readonly guarantee = 'S4';
  /** By member: two generations. The older one is dropped when the newer one is full. */
  private readonly taken = new Map<Host, readonly [newer: Frames, older: Frames]>();

  onTake(host: Host, frame: Frame): void {
    const { kind } = frame.message;
    if (kind === 'hello' || kind === 'welcome') return;
    const [newer, older] = this.taken.getOrInsertComputed(host, () => [new Frames(), new Frames()]);
    if (!newer.add(frame) || older.has(frame)) {
      const which = frameName(this.swarm.roster, frame);
      this.fail(`${host.name} accepted ${kind.toUpperCase()} frame ${which} twice`);
    }
    if (newer.count >= KEPT) this.taken.set(host, [new Frames(), newer]);
  }

  /** The next incarnation starts afresh, and relies on the proof of life to reject replays. */
  onDown(host: Host): void {
    this.taken.delete(host);
  }
}
