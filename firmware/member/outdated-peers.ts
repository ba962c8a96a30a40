/**
 * Ignores peers that are too old to be safe, as a partition would, and names them in an alarm. Such a
 * peer keeps no record of a robot on its way to the pad, so it could admit another one.
 */

import { type Durable, isMarkedNonce, type MemberIndex } from '../../src/protocol/index.ts';
import type { Frame } from '../../src/wire/frame.ts';
import { FORGET_MS } from './wire-versions.ts';

export class OutdatedPeers {
  /** When each was last heard. */
  private readonly heardAtMs = new Map<MemberIndex, number>();
  /** By member: the highest boot with a marked HELLO. An earlier HELLO is a replay. */
  private readonly markedBoots = new Map<MemberIndex, number>();
  private readonly clock: { nowMs(): number };

  /** A peer that kept running while this member restarted sends no further HELLO. */
  constructor({ peers }: Pick<Durable, 'peers'>, clock: { nowMs(): number }) {
    this.clock = clock;
    for (const [member, { hello }] of Object.entries(peers))
      if (hello) this.noteHello(Number(member), hello.boot, hello.nonce);
  }

  ignores({ source, boot, message }: Frame): boolean {
    const isUnmarked = message.kind === 'hello' && !this.noteHello(source, boot, message.nonce);
    if (!this.heardAtMs.has(source)) return isUnmarked;
    this.heardAtMs.set(source, this.clock.nowMs());
    return true;
  }

  /** Those that were heard recently. */
  get running(): MemberIndex[] {
    const nowMs = this.clock.nowMs();
    return [...this.heardAtMs].flatMap(([member, atMs]) =>
      nowMs - atMs < FORGET_MS ? member : [],
    );
  }

  /** Returns whether the HELLO has the mark. */
  private noteHello(member: MemberIndex, boot: number, nonce: number): boolean {
    const markedBoot = this.markedBoots.get(member) ?? 0;
    const isMarked = isMarkedNonce(boot, nonce);
    if (isMarked) {
      this.markedBoots.set(member, Math.max(boot, markedBoot));
      this.heardAtMs.delete(member);
    } else if (boot > markedBoot) this.heardAtMs.set(member, Number.NEGATIVE_INFINITY);
    return isMarked;
  }
}
