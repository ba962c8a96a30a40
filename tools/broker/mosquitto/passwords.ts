/**
 * Generates random broker passwords, and hashes them as Mosquitto does.
 *
 * The format is `$7$iterations$salt$hash`, PBKDF2 with SHA-512, as mosquitto_passwd writes it. Its
 * 101 iterations are enough: a password has 192 random bits, and the broker pays for the iterations
 * on every connection.
 */

import { pbkdf2Sync, randomBytes } from 'node:crypto';

const PASSWORD_BYTES = 24;
export const SALT_BYTES = 12;
const HASH_BYTES = 64;
const ITERATIONS = 101;

/** 32 letters, digits, - and _. */
export function newPassword(): string {
  return randomBytes(PASSWORD_BYTES).toString('base64url');
}

/** A line of Mosquitto's password file, without a line ending. */
export function passwordLine(
  user: string,
  password: string,
  salt: Uint8Array = randomBytes(SALT_BYTES),
): string {
  const hash = pbkdf2Sync(password, salt, ITERATIONS, HASH_BYTES, 'sha512');
  return `${user}:$7$${ITERATIONS}$${Buffer.from(salt).toString('base64')}$${hash.toString('base64')}`;
}

/** The user names in a password file. */
export function usersIn(text: string): string[] {
  return text.split(/\r?\n/).flatMap((line) => {
    const name = line.split(':')[0]!;
    return line.includes(':') && !line.startsWith('#') ? [name] : [];
  });
}
