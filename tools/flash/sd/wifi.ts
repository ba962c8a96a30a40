/**
 * The Wi-Fi network that a new board joins.
 *
 * The card holds the pre-shared key derived from the password and the SSID (IEEE 802.11i, annex
 * H.4), not the password. That key opens only this network, and reveals the password only if it is
 * easy to guess.
 */

import { pbkdf2Sync } from 'node:crypto';
import {
  configError,
  describeOddCharacter,
  oddCharacters,
} from '../../../firmware/config/index.ts';

export interface Wifi {
  /** Name of the network. */
  readonly ssid: string;
  /** 64 hexadecimal digits; null for an open network. */
  readonly key: string | null;
  /** The regulatory domain as an ISO 3166 code, such as `DE`. */
  readonly country: string;
}

const SSID_BYTES = 32;
const ROUNDS = 4096;
const KEY_BYTES = 32;

/**
 * `password` is a passphrase, the derived key as 64 hex digits, or empty for an open network.
 * Throws ConfigError.
 */
export function wifiOf(ssid: string, password: string, country: string): Wifi {
  checkSsid(ssid);
  return { ssid, key: keyOf(ssid, password), country: countryOf(country) };
}

export function checkSsid(ssid: string): void {
  const bytes = Buffer.byteLength(ssid);
  if (bytes > 0 && bytes <= SSID_BYTES && !hasControls(ssid) && ssid.isWellFormed()) return;
  const what =
    bytes > SSID_BYTES
      ? `the network name must be at most ${SSID_BYTES} bytes long, but has ${bytes}`
      : 'not a valid network name';
  throw configError(
    `--wifi ${JSON.stringify(ssid)}`,
    what,
    "enter the name exactly as it appears in your phone's Wi-Fi list",
  );
}

function keyOf(ssid: string, password: string): string | null {
  if (password === '') return null;
  if (/^[0-9a-f]{64}$/i.test(password)) return password.toLowerCase();
  if (/^[\x20-\x7e]{8,63}$/.test(password))
    return pbkdf2Sync(password, Buffer.from(ssid), ROUNDS, KEY_BYTES, 'sha1').toString('hex');
  const [odd] = oddCharacters(password);
  throw configError(
    'Wi-Fi password',
    odd === undefined
      ? `invalid length (${password.length} characters)`
      : `at character ${odd + 1}, ${describeOddCharacter(password[odd]!)[0]}`,
    'use 8 to 63 printable ASCII characters; in a password file, put only the password on the first line',
  );
}

/** Validates a country code and returns it in upper case. Throws ConfigError. */
export function countryOf(text: string): string {
  const code = text.toUpperCase();
  const names = new Intl.DisplayNames(['en'], { type: 'region', fallback: 'none' });
  if (/^[A-Z]{2}$/.test(code) && code !== 'UK' && code !== 'ZZ' && names.of(code) !== undefined)
    return code;
  throw configError(
    `--country ${text}`,
    'not a valid country code',
    'use the two-letter ISO 3166 code, for example DE, GB (not UK) or US; with the wrong code, Wi-Fi stays off ' +
      'or uses channels that are not permitted',
  );
}

function hasControls(text: string): boolean {
  return /\p{Cc}/u.test(text);
}
