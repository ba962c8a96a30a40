/**
 * Converts between messages and authenticated frames (docs/inside/wire.md, "Frame").
 *
 * Opening is a pure function of the bytes and the keys, so the simulator can open a frame once for
 * all receivers. Checks run from cheapest to most expensive, and each failure has a reason under
 * which it is counted.
 */
import {
  isPadMessage,
  MAX_ROBOTS,
  type MemberIndex,
  memberCount,
  memberId,
  type Roster,
} from '../protocol/index.ts';
import { equalBytes, utf8 } from './bytes.ts';
import {
  type Content,
  type ContentKind,
  decodeBody,
  encodeBody,
  kindNumber,
  kindOf,
} from './codec.ts';
import type { Crypto } from './crypto.ts';
import type { Bounds } from './fields.ts';
import { type KeyRing, namespaceOf, ringOfOne, sendingKey } from './keyring.ts';
import { ADMINISTRATOR, FIRST_KEY_KIND, LAST_KEY_KIND, NEWCOMER } from './service-frames.ts';

/** The version of the frame format, in the top two bits of each frame. */
export const WIRE_VERSION = 1;
export const HEADER_BYTES = 11;
export const TAG_BYTES = 8;
/** With COBS framing this stays within the 260 bytes that every radio driver accepts. */
export const MAX_FRAME_BYTES = 255;
/** The resource byte of a message that is not about a pad. */
const ZONE = 0xff;
export const MAX_SEQUENCE = 0xffffff;

export interface FrameHeader {
  readonly source: MemberIndex;
  readonly boot: number;
  readonly sequence: number;
}

export interface Frame extends FrameHeader {
  readonly message: Content;
  /** The authentication tag: 8 bytes, as two numbers of 32 bits. */
  readonly tag: readonly [number, number];
}

export type DropReason =
  | 'short' // no room for a header, a body and a tag
  | 'oversized'
  | 'version' // another wire version
  | 'foreign' // another swarm or zone
  | 'unknown-key'
  | 'revoked' // its sender's access was revoked
  | 'not-ours' // between the administrator and another member
  | 'unknown-source'
  | 'unknown-pad'
  | 'unknown-kind'
  | 'forged' // the tag does not match
  | 'malformed'; // authentic, but its body is invalid

interface Swarm {
  readonly crypto: Crypto;
  readonly swarm: string;
  readonly zone: string;
  readonly roster: Roster;
  /**
   * Looks up a member's key-encryption key (32 bytes). A member knows only its own, and the
   * administrator knows all. Private frames of that member cannot be opened without it.
   */
  readonly kekOf?: (member: MemberIndex) => Uint8Array | null;
}

/** The keys are given as a ring, or as a single key of 32 bytes with its id. */
export type FrameCodecOptions = Swarm &
  ({ readonly ring: KeyRing } | { readonly swarmKey: Uint8Array; readonly keyId: number });

/** The MAC keys derived from one key of the ring. */
interface KeyTable {
  readonly key: Uint8Array;
  /** The MAC key of a member's frames. */
  readonly tagging: (member: MemberIndex) => Uint8Array;
  readonly administrator: Uint8Array;
  readonly newcomer: Uint8Array;
}

/** The key id of frames between the administrator and one member. */
const PRIVATE = 0;

export class FrameCodec {
  private readonly options: FrameCodecOptions;
  private readonly namespace: Uint8Array;
  /** By key id. */
  private tables: (KeyTable | undefined)[] = [];
  private sending!: KeyTable;
  private sendingKeyId = 0;
  private revoked: ReadonlySet<MemberIndex> = new Set();
  /** By member: the MAC key that it shares with the administrator, derived on demand. */
  private readonly privateKeys = new Map<MemberIndex, Uint8Array>();
  /** By resource byte: the length-prefixed name that the tag covers. */
  private readonly resources = new Map<number, Uint8Array>();
  private readonly memberNames: readonly Uint8Array[];
  private readonly bounds: Bounds;
  private lastBeat: { readonly body: Uint8Array; readonly message: Content | null } | null = null;

  constructor(options: FrameCodecOptions) {
    this.options = options;
    const { crypto, swarm, zone, roster } = options;
    const ring =
      'ring' in options
        ? options.ring
        : ringOfOne(
            namespaceOf(crypto, options.swarmKey, swarm, zone),
            options.swarmKey,
            options.keyId,
          );
    this.namespace = ring.namespace;
    const members = memberCount(roster);
    this.memberNames = Array.from({ length: members }, (_, member) =>
      prefixed(memberId(roster, member)),
    );
    this.resources.set(ZONE, Uint8Array.of(0));
    roster.pads.forEach((pad, index) => {
      this.resources.set(index, prefixed(pad.id));
    });
    this.bounds = {
      robots: MAX_ROBOTS,
      served: roster.robots.length,
      members: Math.max(members, MAX_ROBOTS),
      pads: roster.pads.length,
    };
    this.adopt(ring);
  }

  /** The id of the key used for sending. */
  get sendingId(): number {
    return this.sendingKeyId;
  }

  /** Switches to another key ring of the same swarm. */
  adopt(ring: KeyRing): void {
    this.revoked = new Set(sendingKey(ring).revoked);
    const tables: (KeyTable | undefined)[] = [];
    for (const { id, key } of ring.keys) {
      const known = this.tables[id];
      tables[id] = known && equalBytes(known.key, key) ? known : this.tableOf(id, key);
    }
    this.tables = tables;
    this.sendingKeyId = ring.sendingId;
    this.sending = tables[ring.sendingId]!;
  }

  /**
   * Seals a message into a frame. Returns null if the frame would be too long or its key is
   * unknown. Key management messages select their own key, and all others use the sending key.
   */
  seal(header: FrameHeader, message: Content): Uint8Array | null {
    switch (message.kind) {
      case 'key':
        return this.sealPrivately(header, message, message.to, message.to);
      case 'keyed':
        return this.sealPrivately(header, message, ZONE, header.source);
      case 'roll': {
        const table = this.tables[message.keyId];
        if (!table) return null;
        const zone = this.resources.get(ZONE)!;
        return this.write(header, message, message.keyId, ZONE, table.administrator, zone);
      }
      case 'seat': {
        const zone = this.resources.get(ZONE)!;
        return this.write(header, message, this.sendingKeyId, ZONE, this.sending.newcomer, zone);
      }
      default: {
        const resource = isPadMessage(message) ? message.pad : ZONE;
        const key = this.sending.tagging(header.source);
        const name = this.resources.get(resource)!;
        return this.write(header, message, this.sendingKeyId, resource, key, name);
      }
    }
  }

  private sealPrivately(
    header: FrameHeader,
    message: Content,
    resource: number,
    member: MemberIndex,
  ): Uint8Array | null {
    const key = this.privateKey(member);
    return key && this.write(header, message, PRIVATE, resource, key, this.memberNames[member]!);
  }

  private write(
    header: FrameHeader,
    message: Content,
    keyId: number,
    resource: number,
    key: Uint8Array,
    name: Uint8Array,
  ): Uint8Array | null {
    const body = encodeBody(message, this.bounds);
    const length = HEADER_BYTES + body.length + TAG_BYTES;
    if (length > MAX_FRAME_BYTES) return null;
    const covered = new Uint8Array(length - TAG_BYTES);
    covered[0] = (WIRE_VERSION << 6) | kindNumber(message.kind);
    covered[1] = keyId;
    covered.set(this.namespace, 2);
    covered[4] = resource;
    covered[5] = header.source;
    covered[6] = header.boot >> 8;
    covered[7] = header.boot & 0xff;
    covered[8] = header.sequence >> 16;
    covered[9] = (header.sequence >> 8) & 0xff;
    covered[10] = header.sequence & 0xff;
    covered.set(body, HEADER_BYTES);
    const tag = this.options.crypto.hmacSha256(key, name, covered);
    const frame = new Uint8Array(length);
    frame.set(covered);
    for (let at = 0; at < TAG_BYTES; at += 1) frame[covered.length + at] = tag[at]!;
    return frame;
  }

  /** Authenticates and decodes a frame, or returns why it is dropped. Never throws. */
  open(bytes: Uint8Array): Frame | DropReason {
    const header = headerOf(bytes);
    if (header === null || bytes.length <= HEADER_BYTES + TAG_BYTES) return 'short';
    if (bytes.length > MAX_FRAME_BYTES) return 'oversized';
    if (bytes[0]! >> 6 !== WIRE_VERSION) return 'version';
    if (bytes[2] !== this.namespace[0] || bytes[3] !== this.namespace[1]) return 'foreign';
    const keyId = bytes[1]!;
    if (keyId === PRIVATE) return this.openPrivately(bytes, header);
    const table = this.tables[keyId];
    if (table === undefined) return 'unknown-key';
    const { source } = header;
    if (source === NEWCOMER) return this.openSlotMessage(bytes, header, table);
    const number = bytes[0]! & 0x3f;
    const aboutKeys = number >= FIRST_KEY_KIND && number <= LAST_KEY_KIND;
    if (aboutKeys && source === ADMINISTRATOR) return this.openRoll(bytes, header, table);
    if (this.revoked.has(source)) return 'revoked';
    if (source >= this.bounds.members) return 'unknown-source';
    const resource = bytes[4]!;
    const name = this.resources.get(resource);
    if (name === undefined) return 'unknown-pad';
    const kind = kindOf(number);
    if (kind === null || kind === 'seat' || aboutKeys) return 'unknown-kind';
    return this.read(bytes, header, table.tagging(source), name);
  }

  /** Opens a ROLL, which is addressed to every member that has its key. */
  private openRoll(bytes: Uint8Array, header: FrameHeader, table: KeyTable): Frame | DropReason {
    if (kindIn(bytes) !== 'roll') return 'unknown-kind';
    if (bytes[4] !== ZONE) return 'unknown-pad';
    const frame = this.read(bytes, header, table.administrator, this.resources.get(ZONE)!);
    if (typeof frame === 'string' || frame.message.kind !== 'roll') return frame;
    return frame.message.keyId === bytes[1] ? frame : 'malformed';
  }

  /** Opens a SEAT, whose sender may have no slot yet. */
  private openSlotMessage(
    bytes: Uint8Array,
    header: FrameHeader,
    table: KeyTable,
  ): Frame | DropReason {
    if (kindIn(bytes) !== 'seat') return 'unknown-kind';
    if (bytes[4] !== ZONE) return 'unknown-pad';
    return this.read(bytes, header, table.newcomer, this.resources.get(ZONE)!);
  }

  /** Opens a frame between the administrator and one member. */
  private openPrivately(bytes: Uint8Array, header: FrameHeader): Frame | DropReason {
    const kind = kindIn(bytes);
    if (kind !== 'key' && kind !== 'keyed') return 'unknown-key';
    const resource = bytes[4]!;
    const toMember = kind === 'key';
    const member = toMember ? resource : header.source;
    const name = this.memberNames[member];
    if (name === undefined || (toMember && header.source !== ADMINISTRATOR))
      return 'unknown-source';
    if (!toMember && resource !== ZONE) return 'unknown-pad';
    const key = this.privateKey(member);
    return key === null ? 'not-ours' : this.read(bytes, header, key, name);
  }

  /** Verifies the tag before decoding any of the body. */
  private read(
    bytes: Uint8Array,
    header: FrameHeader,
    key: Uint8Array,
    name: Uint8Array,
  ): Frame | DropReason {
    const tagAt = bytes.length - TAG_BYTES;
    // Copy: for so few bytes, `subarray` is several times slower.
    const covered = bytes.slice(0, tagAt);
    const tag = this.options.crypto.hmacSha256(key, name, covered);
    if (!hasTag(bytes, tag)) return 'forged';
    const kind = kindIn(bytes)!;
    const resource = bytes[4]!;
    const message = this.decode(kind, covered.slice(HEADER_BYTES), resource);
    if (message === null) return 'malformed';
    if (kind !== 'key' && isPadMessage(message) === (resource === ZONE)) return 'malformed';
    const { source, boot, sequence } = header;
    return { source, boot, sequence, message, tag: tagOf(bytes) };
  }

  /** Most frames are beats that equal the previous one, so that one is kept. */
  private decode(kind: ContentKind, body: Uint8Array, resource: number): Content | null {
    if (kind !== 'beat') return decodeBody(kind, body, resource, this.bounds);
    if (!this.lastBeat || !equalBytes(this.lastBeat.body, body))
      // Copy: the slice of a Buffer is a view, whose bytes the caller may reuse.
      this.lastBeat = {
        body: new Uint8Array(body),
        message: decodeBody(kind, body, ZONE, this.bounds),
      };
    return this.lastBeat.message;
  }

  private tableOf(id: number, key: Uint8Array): KeyTable {
    const { crypto, swarm, zone } = this.options;
    const derived = (source: number) =>
      crypto.hkdfSha256(key, utf8(`roost v1 mac\0${swarm}\0${zone}\0${id}\0${source}`), 32);
    // Derive on first use, because robots may be added that the configuration does not list.
    const made: (Uint8Array | undefined)[] = [];
    const tagging = (source: MemberIndex): Uint8Array => {
      made[source] ??= derived(source);
      return made[source];
    };
    const [administrator, newcomer] = [derived(ADMINISTRATOR), derived(NEWCOMER)];
    return { key, tagging, administrator, newcomer };
  }

  private privateKey(member: MemberIndex): Uint8Array | null {
    const known = this.privateKeys.get(member);
    if (known) return known;
    const kek = this.options.kekOf?.(member) ?? null;
    if (kek === null) return null;
    const key = this.options.crypto.hkdfSha256(kek, utf8('roost v1 private mac'), 32);
    this.privateKeys.set(member, key);
    return key;
  }
}

function prefixed(text: string): Uint8Array {
  const name = utf8(text);
  return Uint8Array.of(name.length, ...name);
}

/** The unauthenticated header of a frame; null if the bytes are too short to contain one. */
export function headerOf(bytes: Uint8Array): FrameHeader | null {
  if (bytes.length < HEADER_BYTES) return null;
  return {
    source: bytes[5]!,
    boot: (bytes[6]! << 8) | bytes[7]!,
    sequence: (bytes[8]! << 16) | (bytes[9]! << 8) | bytes[10]!,
  };
}

/** The unauthenticated kind of a frame. */
export function kindIn(frame: Uint8Array): ContentKind | null {
  return kindOf(frame[0]! & 0x3f);
}

/** The tag at the end of a frame. */
export function tagOf(frame: Uint8Array): readonly [number, number] {
  const at = frame.length - TAG_BYTES;
  return [wordAt(frame, at), wordAt(frame, at + 4)];
}

/** Compares in constant time, so that timing does not reveal how much of a forged tag matches. */
function hasTag(frame: Uint8Array, digest: Uint8Array): boolean {
  const [high, low] = tagOf(frame);
  return ((high ^ wordAt(digest, 0)) | (low ^ wordAt(digest, 4))) === 0;
}

function wordAt(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
  );
}
