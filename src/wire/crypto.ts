/** The cryptographic primitives that frame authentication needs, supplied by the platform. */
export interface Crypto {
  /** HMAC-SHA-256 of the concatenated parts: 32 bytes. */
  hmacSha256(key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array;
  /** HKDF-SHA-256 with an empty salt (RFC 5869). */
  hkdfSha256(key: Uint8Array, info: Uint8Array, lengthBytes: number): Uint8Array;
}

/** AES Key Wrap with a key-encryption key of 32 bytes (RFC 3394). */
export interface KeyWrap {
  /** `plain` must be a multiple of 8 bytes and at least 16. The result is 8 bytes longer. */
  wrap(keyEncryptionKey: Uint8Array, plain: Uint8Array): Uint8Array;
  /** Returns null if the data was not wrapped with this key or was modified. Never throws. */
  unwrap(keyEncryptionKey: Uint8Array, wrapped: Uint8Array): Uint8Array | null;
}
