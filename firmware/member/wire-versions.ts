/** Notices peers that run an incompatible release. */

import { type Durable, isMarkedNonce, type MemberIndex } from '../../src/protocol/index.ts';
import { type Frame, HEADER_BYTES, TAG_BYTES, WIRE_VERSION } from '../../src/wire/frame.ts';

interface WireVersionsOptions {
  /** The two bytes after version and key id in every frame of this swarm and zone. */
  readonly namespace: Uint8Array;
  readonly clock: { nowMs(): number };
  /** Called when the alarm starts, and periodically while it lasts. */
  readonly onAlarm: (reason: string, version: number) => void;
  /** The wire version of this member. Tests override it. */
  readonly own?: number;
}

/** This many frames, each within `FORGET_MS` of the last, are not noise. */
const MIN_FRAMES = 3;
/** The alarm clears after this long without another frame. */
export const FORGET_MS = 600_000;
/** A lasting alarm is reported again at this interval. */
const REPORT_EVERY_MS = 3_600_000;

interface Heard {
  frames: number;
  lastMs: number;
  reportedMs: number | null;
}

/**
 * Raises an alarm about frames of another wire version. They are dropped unread, so their sender
 * and this member cannot hear each other. That happens during a rolling update to a release with
 * another wire version, and when a member was missed.
 *
 * Such a frame cannot be authenticated. Only its version and namespace are readable, because they
 * are at the same offset in every version (docs/inside/wire.md). Noise can look the same, so one
 * frame is not enough, and the alarm names no member.
 */
export class WireVersions {
  private readonly options: WireVersionsOptions;
  private readonly own: number;
  /** By version, so there are at most four entries. */
  private readonly heard = new Map<number, Heard>();

  constructor(options: WireVersionsOptions) {
    this.options = options;
    this.own = options.own ?? WIRE_VERSION;
  }

  /** Inspects a raw frame from the radio. */
  hear(bytes: Uint8Array): void {
    const version = versionOf(bytes);
    if (version === this.own || !this.isOurs(bytes)) return;
    const nowMs = this.options.clock.nowMs();
    const heard = this.recent(version, nowMs) ?? { frames: 0, lastMs: nowMs, reportedMs: null };
    heard.frames += 1;
    heard.lastMs = nowMs;
    this.heard.set(version, heard);
    const isNews = heard.reportedMs === null || nowMs - heard.reportedMs >= REPORT_EVERY_MS;
    if (heard.frames < MIN_FRAMES || !isNews) return;
    heard.reportedMs = nowMs;
    this.options.onAlarm(this.reason(version), version);
  }

  /** The current alarm for the newest version heard, or null. */
  get alarm(): string | null {
    const nowMs = this.options.clock.nowMs();
    const reported = [...this.heard.keys()]
      .filter((version) => (this.recent(version, nowMs)?.reportedMs ?? null) !== null)
      .sort((a, b) => b - a);
    return reported.length === 0 ? null : this.reason(reported[0]!);
  }

  private isOurs(bytes: Uint8Array): boolean {
    const { namespace } = this.options;
    if (bytes.length <= HEADER_BYTES + TAG_BYTES) return false;
    return bytes[2] === namespace[0] && bytes[3] === namespace[1];
  }

  private recent(version: number, nowMs: number): Heard | null {
    const heard = this.heard.get(version);
    return heard !== undefined && nowMs - heard.lastMs < FORGET_MS ? heard : null;
  }

  /** The text must fit the limit of 120 characters for reports over the radio. */
  private reason(version: number): string {
    const who = version > this.own ? 'this member' : 'the sender';
    return `receiving frames of wire version ${version}, but this release uses version ${this.own}; update ${who} with roost flash --all`;
  }
}

function versionOf(bytes: Uint8Array): number {
  return (bytes[0] ?? 0) >> 6;
}

/**
 * Ignores peers that are too old to be safe, as a partition would, and names them in an alarm. Such a
 * peer keeps no record of a robot on its way to the pad, so it could admit another one.
 */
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
