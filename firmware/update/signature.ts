/**
 * The release key: an Ed25519 pair. The administrator signs with the one half, boards trust the other.
 *
 * What is signed begins with what it is for, so that a signature under one kind of thing never passes for one under
 * another.
 */

import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  verify,
} from 'node:crypto';
import { configError } from '../config/config-error.ts';
import { readSecret } from '../config/key.ts';
import { publicKeyBytes } from '../config/public-key.ts';
import { shownPath } from '../config/shown-path.ts';
import { parseWords } from '../config/text/read-file.ts';

/** What a signature can be under. */
export type Purpose = 'order' | 'abort' | 'chunk';

export const SIGNATURE_BYTES = 64;
export const RELEASE_KEY_FILE = 'release.key';

/** RFC 8410: the frame around the 32 bytes of an Ed25519 public key. */
const SPKI_START = Buffer.from('302a300506032b6570032100', 'hex');

/** A new private key, as its file has it: PKCS #8 in PEM, which openssl reads too. */
export function newReleaseKeyText(): string {
  const { privateKey } = generateKeyPairSync('ed25519');
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** Reads the private key. Throws ConfigError: it is missing, others may read it, or it is no such key. */
export function readReleaseKey(path: string): KeyObject {
  const bytes = readSecret(path, {
    what: 'the release key',
    missing: 'bring it, or for a swarm that has none type: roost keygen --release',
    folder: 'name the file itself',
  });
  return parseWords(bytes, shownPath(path), (text) => parseReleaseKey(text, path));
}

function parseReleaseKey(text: string, path: string): KeyObject {
  try {
    const key = createPrivateKey(text);
    if (key.asymmetricKeyType === 'ed25519') return key;
  } catch {
    // told below
  }
  throw configError(
    shownPath(path),
    'this is no release key',
    'name the file that roost keygen --release has written',
  );
}

/** The public half of a private key, as the swarm file has it: `ed25519:` and 32 bytes in base64. */
export function publicKeyText(privateKey: KeyObject): string {
  const spki = createPublicKey(privateKey).export({ type: 'spki', format: 'der' });
  return `ed25519:${spki.subarray(SPKI_START.length).toString('base64')}`;
}

/** The key that a swarm file names. Throws when the text is none, which the check of the file has found before. */
export function publicKeyOf(text: string): KeyObject {
  const bytes = publicKeyBytes(text);
  if (bytes === null) throw new TypeError('this is no public key of a release');
  return createPublicKey({
    key: Buffer.concat([SPKI_START, bytes]),
    format: 'der',
    type: 'spki',
  });
}

/** 64 bytes. */
export function signed(purpose: Purpose, bytes: Uint8Array, privateKey: KeyObject): Buffer {
  return sign(null, covered(purpose, bytes), privateKey);
}

/** Whether the signature is that of the key's owner. Never throws. */
export function isSigned(
  purpose: Purpose,
  bytes: Uint8Array,
  signature: Uint8Array,
  publicKey: KeyObject,
): boolean {
  if (signature.length !== SIGNATURE_BYTES) return false;
  return verify(null, covered(purpose, bytes), publicKey, signature);
}

function covered(purpose: Purpose, bytes: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from(`roost-${purpose}-1\n`), bytes]);
}
