/**
 * Frames of another wire version: they are dropped unread, so whoever sends them and this member are deaf to each
 * other, and a person has to know. That happens while a swarm is flashed one by one with a release that speaks another
 * version, and when a member was forgotten.
 *
 * Nobody can tell whether such a frame is authentic: all that is known of it is its version and its namespace, which
 * stand at the same place in every version (docs/inside/wire.md). So one frame says nothing, since noise may look like it,
 * and the words blame nobody.
 */
import { HEADER_BYTES, TAG_BYTES, WIRE_VERSION } from '../../src/wire/frame.ts';

export interface WireVersionsOptions {
  /** Two bytes that frames of this swarm and zone begin with, after version and key id. */
  readonly namespace: Uint8Array;
  readonly clock: { nowMs(): number };
  /** Something began that a person should know. */
  readonly onAlarm: (reason: string, version: number) => void;
  /** What this member speaks; tests say another. */
  readonly own?: number;
}

/** So many frames within `FORGET_MS` are no noise. */
const ENOUGH = 3;
/** Without another frame for so long, it is over. */
const FORGET_MS = 600_000;
/** While it goes on, it is told again so often. */
const TELL_EVERY_MS = 3_600_000;

interface Heard {
  frames: number;
  lastMs: number;
  toldMs: number | null;
}

export class WireVersions {
  private readonly options: WireVersionsOptions;
  private readonly own: number;
  /** By version: there are four. */
  private readonly heard = new Map<number, Heard>();

  constructor(options: WireVersionsOptions) {
    this.options = options;
    this.own = options.own ?? WIRE_VERSION;
  }

  /** A frame from the medium, as it came. */
  hear(bytes: Uint8Array): void {
    const version = versionOf(bytes);
    if (version === this.own || !this.isOurs(bytes)) return;
    const nowMs = this.options.clock.nowMs();
    const heard = this.recent(version, nowMs) ?? { frames: 0, lastMs: nowMs, toldMs: null };
    heard.frames += 1;
    heard.lastMs = nowMs;
    this.heard.set(version, heard);
    const isNews = heard.toldMs === null || nowMs - heard.toldMs >= TELL_EVERY_MS;
    if (heard.frames < ENOUGH || !isNews) return;
    heard.toldMs = nowMs;
    this.options.onAlarm(this.reason(version), version);
  }

  /** What a person should know while it lasts; the newest version first. Null for nothing. */
  get alarm(): string | null {
    const nowMs = this.options.clock.nowMs();
    const told = [...this.heard.keys()]
      .filter((version) => (this.recent(version, nowMs)?.toldMs ?? null) !== null)
      .sort((a, b) => b - a);
    return told.length === 0 ? null : this.reason(told[0]!);
  }

  /** A state with it as its alarm, where the member has none of its own. */
  over<State extends Readonly<Record<string, unknown>>>(state: State): State {
    return { ...state, alarm: state.alarm ?? this.alarm };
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

  /** Short enough for a radio that carries no more than 120 characters. */
  private reason(version: number): string {
    const who = version > this.own ? 'this member' : 'whoever sends them';
    return (
      `frames of wire version ${version} are on this channel, and this release speaks ${this.own}: ` +
      `update ${who} (roost flash)`
    );
  }
}

function versionOf(bytes: Uint8Array): number {
  return (bytes[0] ?? 0) >> 6;
}
