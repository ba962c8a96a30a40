/**
 * A member's side of swarm key rotation (docs/reference/networks.md).
 *
 * The administrator offers every member the next key. A member stores it, confirms, and keeps
 * sending with the old key. Once it hears any frame under the new key it switches, and accepts the
 * old key for a short overlap. It thus neither switches before the administrator has started the
 * roll nor stays behind after the others have switched.
 *
 * This is a pure step function. A key is confirmed or used only after it is on disk. Offers and
 * switches that arrive during a save are ignored, because their senders repeat them.
 */
import type { MemberIndex } from '../protocol/index.ts';
import {
  isSameKey,
  type KeyRing,
  keyOf,
  newestKey,
  type RingKey,
  sendingKey,
  switchedTo,
  withKey,
  withoutOlder,
} from './keyring.ts';
import type { Keyed } from './service-frames.ts';

export type RekeyInput =
  /** The administrator offers a key that was wrapped for this member. */
  | { readonly type: 'offer'; readonly ticket: number; readonly key: RingKey }
  /** An authentic frame arrived under this key. */
  | { readonly type: 'heard'; readonly keyId: number }
  /** A frame arrived under a key that is not in the ring. Such a frame can be forged. */
  | { readonly type: 'unknown'; readonly keyId: number }
  /** The result of the requested save. */
  | { readonly type: 'saved'; readonly ok: boolean }
  | { readonly type: 'tick' };

/** Key events for the member's owner to report. */
export type KeyNews =
  /** A new key is stored and pending. */
  | { readonly what: 'got'; readonly keyId: number }
  /** The member now sends with this key. */
  | { readonly what: 'switched'; readonly keyId: number }
  /** Keys older than this one are no longer accepted. */
  | { readonly what: 'alone'; readonly keyId: number }
  /** Peers seem to use a newer key that this member never received. */
  | { readonly what: 'left-behind'; readonly keyId: number }
  /** An offer was rejected: its id is old or has another key, or the key revokes this member. */
  | { readonly what: 'refused'; readonly keyId: number; readonly reason: RefusedOffer };

type RefusedOffer = 'older' | 'other-key' | 'self-revoked';

export type RekeyOutput =
  /** Store this ring, and input `saved` with the result. */
  | { readonly do: 'save'; readonly ring: KeyRing }
  /** Seal and open with this ring from now on. */
  | { readonly do: 'adopt'; readonly ring: KeyRing }
  | { readonly do: 'answer'; readonly answer: Keyed }
  /** Send ROLL for this key, which no other member seems to have received. */
  | { readonly do: 'roll'; readonly keyId: number }
  | { readonly do: 'tell'; readonly news: KeyNews };

/**
 * The pause after a failed save. Without it, every frame under the new key would trigger a retry.
 */
const SAVE_PAUSE_MS = 1000;
/** The minimum interval between ROLLs from a member that is the only one using its key. */
const ROLL_PAUSE_MS = 600_000;
/** Rate limit for `left-behind`, because frames under an unknown key can be forged. */
const LEFT_BEHIND_PAUSE_MS = 600_000;

interface Saving {
  readonly ring: KeyRing;
  /** The offer that is being stored; null for any other change of the ring. */
  readonly offer: { readonly ticket: number; readonly keyId: number } | null;
}

export class Rekey {
  private readonly self: MemberIndex;
  private readonly answerEveryMs: number;
  private ring: KeyRing;
  private saving: Saving | null = null;
  private saveFromMs = Number.NEGATIVE_INFINITY;
  private aloneAtMs: number | null = null;
  private reportedBehindMs = Number.NEGATIVE_INFINITY;
  private answeredAtMs = Number.NEGATIVE_INFINITY;
  /** A peer has been heard using our sending key. */
  private isAmongOthers = false;
  private rolledAtMs = Number.NEGATIVE_INFINITY;
  private refused: string | null = null;
  private outputs: RekeyOutput[] = [];

  /**
   * `ring` is the stored ring, without keys older than the sending key.
   *
   * An offer that changes nothing is answered at most once per `answerEveryMs`, because offers can
   * be replayed. That interval must be shorter than the administrator's retry interval.
   */
  constructor(self: MemberIndex, ring: KeyRing, answerEveryMs = 0) {
    this.self = self;
    this.ring = ring;
    this.answerEveryMs = answerEveryMs;
  }

  /** When the next `tick` is needed; null if none is. */
  nextDeadlineMs(): number | null {
    // Nothing can be done during a save. Its completion causes a step anyway.
    return this.saving ? null : this.aloneAtMs;
  }

  /** The caller must execute all outputs, in order, before the next step. */
  step(input: RekeyInput, nowMs: number): readonly RekeyOutput[] {
    this.outputs = [];
    if (this.aloneAtMs !== null && nowMs >= this.aloneAtMs && !this.saving) this.dropOld();
    switch (input.type) {
      case 'offer':
        this.takeOffer(input.ticket, input.key, nowMs);
        break;
      case 'heard':
        if (input.keyId === this.ring.sendingId) this.isAmongOthers = true;
        else if (input.keyId > this.ring.sendingId) this.follow(input.keyId, nowMs);
        break;
      case 'unknown':
        this.noteUnknown(input.keyId, nowMs);
        break;
      case 'saved':
        this.noteSaved(input.ok, nowMs);
        break;
      case 'tick':
        break;
    }
    return this.outputs;
  }

  private takeOffer(ticket: number, key: RingKey, nowMs: number): void {
    if (this.saving) return;
    const known = keyOf(this.ring, key.id);
    if (known && isSameKey(known, key)) {
      this.answerAgain(ticket, false, nowMs);
      return;
    }
    const reason = this.rejectionReason(key, known);
    if (reason !== null) {
      this.answerAgain(ticket, true, nowMs);
      // An offer is repeated until it is answered, so report it only once.
      if (this.refused !== `${reason} ${key.id}`)
        this.report({ what: 'refused', keyId: key.id, reason });
      this.refused = `${reason} ${key.id}`;
      return;
    }
    this.save(withKey(this.ring, key), { ticket, keyId: key.id }, nowMs);
  }

  private rejectionReason(key: RingKey, known: RingKey | null): RefusedOffer | null {
    if (known) return 'other-key';
    if (key.id < this.ring.sendingId) return 'older';
    return key.revoked.includes(this.self) ? 'self-revoked' : null;
  }

  private follow(keyId: number, nowMs: number): void {
    if (this.saving || !keyOf(this.ring, keyId)) return;
    this.save(switchedTo(this.ring, keyId), null, nowMs);
  }

  private save(ring: KeyRing, offer: Saving['offer'], nowMs: number): void {
    if (nowMs < this.saveFromMs) return;
    this.saving = { ring, offer };
    this.outputs.push({ do: 'save', ring });
  }

  private noteSaved(ok: boolean, nowMs: number): void {
    const saved = this.saving;
    if (!saved) return;
    this.saving = null;
    if (!ok) {
      this.saveFromMs = nowMs + SAVE_PAUSE_MS;
      return;
    }
    const before = this.ring.sendingId;
    this.ring = saved.ring;
    this.outputs.push({ do: 'adopt', ring: this.ring });
    if (saved.offer) {
      this.report({ what: 'got', keyId: saved.offer.keyId });
      this.answer(saved.offer.ticket, false);
    }
    if (this.ring.sendingId === before) return;
    this.isAmongOthers = false;
    this.report({ what: 'switched', keyId: this.ring.sendingId });
    this.aloneAtMs = nowMs + sendingKey(this.ring).overlapMs;
  }

  /**
   * Ends the overlap. Safe before the save completes: a start discards old keys from the stored
   * ring.
   */
  private dropOld(): void {
    this.aloneAtMs = null;
    const ring = withoutOlder(this.ring);
    if (ring === this.ring) return;
    this.ring = ring;
    this.outputs.push({ do: 'adopt', ring });
    this.report({ what: 'alone', keyId: ring.sendingId });
    this.saving = { ring, offer: null };
    this.outputs.push({ do: 'save', ring });
  }

  private noteUnknown(keyId: number, nowMs: number): void {
    if (keyId < this.ring.sendingId) this.repeatRoll(nowMs);
    if (keyId <= this.ring.sendingId || nowMs < this.reportedBehindMs + LEFT_BEHIND_PAUSE_MS)
      return;
    this.reportedBehindMs = nowMs;
    this.report({ what: 'left-behind', keyId });
  }

  /**
   * Peers send with an older key and none with ours, so the administrator's ROLL may have reached
   * only this member. Repeat it, because a pad's controller sends nothing unless it is addressed.
   */
  private repeatRoll(nowMs: number): void {
    if (this.isAmongOthers || nowMs < this.rolledAtMs + ROLL_PAUSE_MS) return;
    this.rolledAtMs = nowMs;
    this.outputs.push({ do: 'roll', keyId: this.ring.sendingId });
  }

  private answerAgain(ticket: number, refused: boolean, nowMs: number): void {
    if (nowMs < this.answeredAtMs + this.answerEveryMs) return;
    this.answeredAtMs = nowMs;
    this.answer(ticket, refused);
  }

  private answer(ticket: number, refused: boolean): void {
    const { ring } = this;
    const answer: Keyed = {
      kind: 'keyed',
      ticket,
      newest: newestKey(ring).id,
      sending: ring.sendingId,
      refused,
    };
    this.outputs.push({ do: 'answer', answer });
  }

  private report(news: KeyNews): void {
    this.outputs.push({ do: 'tell', news });
  }
}
