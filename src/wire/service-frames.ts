/**
 * Service frames: telemetry, commands, key changes and slot allocation, which share the radio with
 * the protocol. The protocol ignores them. They use the same framing and authentication as every
 * other frame (docs/inside/wire.md, "Bodies").
 */
import type { MemberIndex, SlotMessage } from '../protocol/index.ts';
import { type Codec, Malformed } from './fields.ts';
import { LAST_KEY_ID } from './keyring.ts';
import { SLOT_MESSAGE_CODEC } from './slot-fields.ts';

/**
 * One piece of a member's telemetry report. A report can be read only when all pieces have arrived.
 */
export interface Report {
  readonly kind: 'report';
  /** The report's number within the sender's boot, shared by all of its pieces. */
  readonly number: number;
  /** The zero-based index of this piece, and the number of pieces. */
  readonly part: number;
  readonly parts: number;
  readonly bytes: Uint8Array;
}

/** An operator's command to a member, sent by a gateway. */
export interface Command {
  readonly kind: 'command';
  readonly to: MemberIndex;
  /** The gateway's id for the command, which the reply repeats. */
  readonly ticket: number;
  /** The command in UTF-8, such as `charge` or `release p1`. An unknown one gets an error reply. */
  readonly verb: Uint8Array;
}

/** The result of a command. */
export interface Reply {
  readonly kind: 'reply';
  readonly to: MemberIndex;
  readonly ticket: number;
  /** The error message in UTF-8; empty on success. */
  readonly error: Uint8Array;
}

/**
 * Delivers the next swarm key to one member. It is sealed under that member's key-encryption key,
 * which only the member and the administrator have.
 */
interface KeyMessage {
  readonly kind: 'key';
  readonly to: MemberIndex;
  /** The administrator's id for the offer, which the answer repeats. */
  readonly ticket: number;
  /** The wrapped offer (key-offer.ts). */
  readonly wrapped: Uint8Array;
}

/**
 * A member's answer to KEY, listing the keys that it has stored. Sealed for the administrator only.
 */
export interface Keyed {
  readonly kind: 'keyed';
  readonly ticket: number;
  /** The highest key id that the member has. */
  readonly newest: number;
  /** The id of the key that the member sends with. */
  readonly sending: number;
  /**
   * The member rejected the offer: the id is old or has another key, or the key revokes this
   * member.
   */
  readonly refused: boolean;
}

/** Tells members to start sending with a key, because all have it. Sealed under that key. */
interface Roll {
  readonly kind: 'roll';
  readonly keyId: number;
}

/** The key management messages. No other kind is accepted from the administrator. */
export type KeyServiceFrame = KeyMessage | Keyed | Roll;

/** The source address of the administrator, who is not a member. */
export const ADMINISTRATOR = 255;

/**
 * The source address of all SEAT messages. A robot without a slot has no address or key of its own.
 */
export const NEWCOMER = 254;

export type ServiceFrame = Report | Command | Reply | KeyServiceFrame | SlotMessage;
export type ServiceFrameKind = ServiceFrame['kind'];

/** The maximum number of pieces in a report. */
export const MAX_PARTS = 32;

/** The inclusive range of wire kind numbers for key management. */
export const FIRST_KEY_KIND = 21;
export const LAST_KEY_KIND = 23;

type Of<K extends ServiceFrameKind> = Extract<ServiceFrame, { kind: K }>;

/** Merged with the codecs of the protocol's messages in codec.ts. */
export const SERVICE_FRAME_CODECS: { readonly [K in ServiceFrameKind]: Codec<Of<K>> } = {
  report: {
    number: 18,
    write: (m) => [m.number, m.part, m.parts, m.bytes],
    read: (f) => {
      const [number, part, parts] = [f.uint(), f.uint(MAX_PARTS - 1), f.uint(MAX_PARTS)];
      if (part >= parts) throw new Malformed();
      return { kind: 'report', number, part, parts, bytes: f.bytes() };
    },
  },
  command: {
    number: 19,
    write: (m) => [m.to, m.ticket, m.verb],
    read: (f, bounds) => ({
      kind: 'command',
      to: f.index(bounds.members),
      ticket: f.uint(),
      verb: f.bytes(),
    }),
  },
  reply: {
    number: 20,
    write: (m) => [m.to, m.ticket, m.error],
    read: (f, bounds) => ({
      kind: 'reply',
      to: f.index(bounds.members),
      ticket: f.uint(),
      error: f.bytes(),
    }),
  },
  key: {
    number: FIRST_KEY_KIND,
    write: (m) => [m.ticket, m.wrapped],
    // The recipient is in the header's resource byte, which otherwise holds the pad.
    read: (f, _bounds, to) => ({ kind: 'key', to, ticket: f.uint(), wrapped: f.bytes() }),
  },
  keyed: {
    number: 22,
    write: (m) => [m.ticket, m.newest, m.sending, m.refused ? 1 : 0],
    read: (f) => ({
      kind: 'keyed',
      ticket: f.uint(),
      newest: f.uint(LAST_KEY_ID),
      sending: f.uint(LAST_KEY_ID),
      refused: f.flag(),
    }),
  },
  roll: {
    number: LAST_KEY_KIND,
    write: (m) => [m.keyId],
    read: (f) => ({ kind: 'roll', keyId: f.uint(LAST_KEY_ID) }),
  },
  seat: SLOT_MESSAGE_CODEC,
};

const KINDS: ReadonlySet<string> = new Set(Object.keys(SERVICE_FRAME_CODECS));

export function isServiceFrame(message: { readonly kind: string }): message is ServiceFrame {
  return KINDS.has(message.kind);
}
