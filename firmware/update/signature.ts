/**
 * The release key, an Ed25519 pair. The administrator signs with the private key, and boards trust
 * the public key.
 *
 * Signed data is prefixed with its purpose (domain separation), so a signature on one kind of
 * message is never valid for another.
 */

import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  verify,
} from 'node:crypto';
import { shownPath } from '../platform/command-line.ts';
import { configError } from '../settings/config-error.ts';
import { readSecret } from '../settings/key.ts';
import { publicKeyBytes } from '../settings/public-key.ts';
import { parsePastedText } from '../settings/text/read-file.ts';

/** The kinds of signed message. */
export type Purpose = 'order' | 'abort' | 'chunk' | 'settings';

export const SIGNATURE_BYTES = 64;
export const RELEASE_KEY_FILE = 'release.key';

/** The SPKI prefix of the 32 bytes of an Ed25519 public key (RFC 8410). */
const SPKI_START = Buffer.from('302a300506032b6570032100', 'hex');

/** Generates a private key in its file format: PKCS #8 in PEM, which openssl also reads. */
export function newReleaseKeyText(): string {
  const { privateKey } = generateKeyPairSync('ed25519');
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/**
 * Reads the private key. Throws ConfigError if the file is missing, readable by other users, or not
 * an Ed25519 key.
 */
export function readReleaseKey(path: string): KeyObject {
  const bytes = readSecret(path, {
    what: 'the release key',
    missing:
      'copy it to this path, or create one with roost keygen --release if the swarm has none',
    folder: 'specify the key file, not its directory',
  });
  return parsePastedText(bytes, shownPath(path), (text) => parseReleaseKey(text, path));
}

function parseReleaseKey(text: string, path: string): KeyObject {
  try {
    const key = createPrivateKey(text);
    if (key.asymmetricKeyType === 'ed25519') return key;
  } catch {
    // Reported below.
  }
  throw configError(
    shownPath(path),
    'not a valid release key',
    'use the file created by roost keygen --release',
  );
}

/** The public key in the swarm file's format: `ed25519:` and 32 bytes in base64. */
export function publicKeyText(privateKey: KeyObject): string {
  const spki = createPublicKey(privateKey).export({ type: 'spki', format: 'der' });
  return `ed25519:${spki.subarray(SPKI_START.length).toString('base64')}`;
}

/**
 * Parses the public key of a swarm file. Throws if it is malformed, which validation of the swarm
 * file has already ruled out.
 */
export function publicKeyOf(text: string): KeyObject {
  const bytes = publicKeyBytes(text);
  if (bytes === null) throw new TypeError('invalid public release key');
  return createPublicKey({
    key: Buffer.concat([SPKI_START, bytes]),
    format: 'der',
    type: 'spki',
  });
}

/** Returns a 64-byte signature. */
export function signMessage(purpose: Purpose, bytes: Uint8Array, privateKey: KeyObject): Buffer {
  return sign(null, signedBytes(purpose, bytes), privateKey);
}

/** Verifies a signature. Never throws. */
export function verifySignature(
  purpose: Purpose,
  bytes: Uint8Array,
  signature: Uint8Array,
  publicKey: KeyObject,
): boolean {
  if (signature.length !== SIGNATURE_BYTES) return false;
  return verify(null, signedBytes(purpose, bytes), publicKey, signature);
}

function signedBytes(purpose: Purpose, bytes: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from(`roost-${purpose}-1\n`), bytes]);
}
