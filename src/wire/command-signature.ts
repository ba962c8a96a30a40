/**
 * The signature of an operator's command (docs/reference/mqtt.md, "Signatures").
 *
 * It takes the place of the command's transaction, which has up to 64 characters.
 */

import { equalBytes, utf8 } from './bytes.ts';
import type { Crypto } from './crypto.ts';
import { KEY_BYTES, type RingKey } from './keyring.ts';

/** The signed keys of a payload, in the order in which they are signed. */
const SIGNED_KEYS = ['pad', 'change', 'zone', 'by', 'reason', 'moved', 'to', 'until'] as const;
const TAG_BYTES = 12;
const SIGNATURE = /^sig1\.([1-9]\d{0,2})\.([0-9a-f]{16}|)\.([0-9a-f]{12})\.[0-9a-f]{24}$/;

export const CHALLENGE_PATTERN = /^[0-9a-f]{16}$/;
export const NONCE_BYTES = 6;

export type CommandArguments = {
  readonly [Key in (typeof SIGNED_KEYS)[number]]?: string | null | undefined;
};

export interface SignedContent {
  /** Names the swarm, the recipient and the command. */
  readonly topic: string;
  readonly fields: CommandArguments;
  /** Chosen by the recipient. Empty in a first attempt, whose refusal supplies it. */
  readonly challenge: string;
  /** Chosen by the sender, and the same in all attempts at one command. */
  readonly nonce: string;
}

export interface Signature extends Pick<SignedContent, 'challenge' | 'nonce'> {
  readonly keyId: number;
}

/** Null if the transaction is not a signature. */
export function parseSignature(transaction: string | null | undefined): Signature | null {
  const match = SIGNATURE.exec(transaction ?? '');
  return match && { keyId: Number(match[1]), challenge: match[2]!, nonce: match[3]! };
}

/** What all attempts at one command have in common. */
export function commandName(transaction: string): string {
  return parseSignature(transaction)?.nonce ?? transaction;
}

/** Returns the transaction of the signed command. */
export function signCommand(
  crypto: Crypto,
  { id, key }: Pick<RingKey, 'id' | 'key'>,
  { topic, fields, challenge, nonce }: SignedContent,
): string {
  const head = `sig1.${id}.${challenge}.${nonce}`;
  // Members refuse a value with a line break, so no two commands have the same lines.
  const lines = SIGNED_KEYS.flatMap((name) =>
    typeof fields[name] === 'string' ? `${name}=${fields[name]}` : [],
  );
  const commandKey = crypto.hkdfSha256(key, utf8('roost v1 command'), KEY_BYTES);
  const tag = crypto.hmacSha256(commandKey, utf8([head, topic, ...lines].join('\n')));
  return `${head}.${tag.subarray(0, TAG_BYTES).toHex()}`;
}

export function isSignedWith(
  crypto: Crypto,
  key: Pick<RingKey, 'id' | 'key'>,
  content: SignedContent,
  transaction: string,
): boolean {
  return equalBytes(utf8(signCommand(crypto, key, content)), utf8(transaction));
}
