/**
 * The request for a program's output, and its reply (docs/reference/program.md, "Output"). Both are
 * encrypted with the swarm's key, because output may contain secrets. They use a command's topics,
 * which existing access lists already allow.
 */

import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { parseJson } from '../../../src/common/json.ts';
import { fields, type Shape, TEXT, WHOLE } from '../../../src/common/shape.ts';
import { type KeyRing, keyOf, type RingKey, sendingKey } from '../../../src/wire/keyring.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import { attempt } from '../../platform/errors.ts';
import { type CommandOutcome, replyOf } from '../command.ts';
import type { Publish, TelemetryExtension } from '../extension.ts';
import { commandTopic, type TopicOwner } from '../topics.ts';
import type { OutputBuffer, OutputCursor } from './buffer.ts';

const CIPHER = 'aes-256-gcm';
/** A sealed value is the key's ID, a nonce, the tag and the ciphertext. */
const [NONCE_AT, TAG_AT, TEXT_AT] = [1, 13, 29];
const MAX_MESSAGE_BYTES = 2048;
const PAGE_BYTES = 8192;
/** A reply is then about as large as a member's state, which every usable broker accepts. */
const PART_CHARACTERS = 720;

const REQUEST = fields({ transaction: TEXT, sealed: TEXT });
const CURSOR = fields({ stream: TEXT, after: WHOLE });
const WRONG_KEY: CommandOutcome = {
  status: 'error',
  code: 'unknown-key',
  error: "the request is not encrypted with the member's key",
};

export function outputTopic(owner: TopicOwner): string {
  return commandTopic(owner, 'output');
}

/** Binds a sealed value to one message, so that no other member or request accepts it. */
interface Context {
  readonly topic: string;
  readonly transaction: string;
}

export function seal(ring: KeyRing, context: Context, value: object): string {
  const [key, nonce] = [sendingKey(ring), randomBytes(TAG_AT - NONCE_AT)];
  const cipher = createCipheriv(CIPHER, messageKey(key, context), nonce);
  const text = [cipher.update(JSON.stringify(value)), cipher.final()];
  return Buffer.concat([Buffer.of(key.id), nonce, cipher.getAuthTag(), ...text]).toString('base64');
}

/** Null unless the value is authentic and has the shape. */
export function unseal<T>(ring: KeyRing, context: Context, sealed: string, shape: Shape): T | null {
  const bytes = Buffer.from(sealed, 'base64');
  const key = bytes.length > TEXT_AT ? keyOf(ring, bytes[0]!) : null;
  if (key === null) return null;
  const nonce = bytes.subarray(NONCE_AT, TAG_AT);
  return attempt(() => {
    const cipher = createDecipheriv(CIPHER, messageKey(key, context), nonce);
    cipher.setAuthTag(bytes.subarray(TAG_AT, TEXT_AT));
    return parsed<T>(
      Buffer.concat([cipher.update(bytes.subarray(TEXT_AT)), cipher.final()]),
      shape,
    );
  });
}

function messageKey({ key }: RingKey, { topic, transaction }: Context): Uint8Array {
  return nodeCrypto.hkdfSha256(key, Buffer.from(`output\0${topic}\0${transaction}`), 32);
}

export function parseMessage<T>(payload: Uint8Array, shape: Shape): T | null {
  return payload.length > MAX_MESSAGE_BYTES ? null : parsed(payload, shape);
}

function parsed<T>(json: Uint8Array, shape: Shape): T | null {
  const value = parseJson(Buffer.from(json).toString());
  return shape.fits(value) ? (value as T) : null;
}

/** A reader asks for a few pages per second. Recorded requests must not keep the member busy. */
export const MAX_PAGES_PER_SECOND = 50;

/** The member's side. */
export function outputResponder(
  owner: TopicOwner,
  buffer: OutputBuffer,
  { ring, nowMs }: { ring(): KeyRing; nowMs(): number },
): TelemetryExtension {
  const topic = outputTopic(owner);
  const replyTopic = `${topic}/reply`;
  let publish: Publish = () => false;
  let sentAtMs: number[] = [];
  const outcomesOf = (transaction: string, request: string): CommandOutcome[] => {
    const cursor = unseal<OutputCursor>(ring(), { topic, transaction }, request, CURSOR);
    if (cursor === null) return [WRONG_KEY];
    sentAtMs = sentAtMs.filter((atMs) => nowMs() - atMs < 1000);
    if (sentAtMs.length >= MAX_PAGES_PER_SECOND) return [];
    sentAtMs.push(nowMs());
    const page = seal(ring(), { topic: replyTopic, transaction }, buffer.read(cursor, PAGE_BYTES));
    return page
      .match(new RegExp(`.{1,${PART_CHARACTERS}}`, 'g'))!
      .map((sealed, part, all) => ({ status: 'ok', data: { part, parts: all.length, sealed } }));
  };
  return {
    topics: [topic],
    onUp(now) {
      publish = now;
    },
    onMessage(at, payload, retained) {
      if (at !== topic || retained) return;
      const request = parseMessage<{ transaction: string; sealed: string }>(payload, REQUEST);
      if (request === null) return;
      for (const outcome of outcomesOf(request.transaction, request.sealed))
        publish(replyTopic, JSON.stringify(replyOf(outcome, request.transaction)), false);
    },
  };
}
