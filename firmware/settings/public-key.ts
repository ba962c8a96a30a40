/** Parses an Ed25519 public key in the swarm file: `ed25519:` and 32 bytes in base64. */

const TEXT = /^ed25519:([A-Za-z0-9+/]{43}=)$/;
const BYTES = 32;

/** Null if the text is not such a key. */
export function publicKeyBytes(text: string): Buffer | null {
  const base64 = TEXT.exec(text)?.[1];
  if (base64 === undefined) return null;
  const bytes = Buffer.from(base64, 'base64');
  // In canonical base64, the unused bits of the last character are zero.
  const isCanonical = bytes.toString('base64') === base64;
  const isBlank = bytes.every((byte) => byte === bytes[0]);
  return bytes.length === BYTES && isCanonical && !isBlank ? bytes : null;
}
