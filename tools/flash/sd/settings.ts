/** Validates the system settings of a new board: hostname, login user, ssh keys and Wi-Fi network. */

import { pbkdf2Sync } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { isIP } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import {
  configError,
  describeOddCharacter,
  MAX_SETTINGS_BYTES,
  oddCharacters,
  PLAIN,
  parsePastedText,
  parseSshAddress,
  readBytes,
  shownPath,
} from '../../../firmware/config/index.ts';
import { quoted } from '../../../firmware/index.ts';
import { mdnsHostname } from '../../shell/host-names.ts';

export interface CardSettings {
  readonly host: string;
  /** The ssh login user, who has no password and may use sudo. */
  readonly user: string;
  /** Lines of authorized_keys. At least one. */
  readonly sshKeys: readonly string[];
  /** Null means Ethernet only, or the card's existing Wi-Fi settings. */
  readonly wifi: Wifi | null;
  readonly timeZone: string;
}

/** Prefers the system's name, because Intl uses old ones such as Asia/Calcutta, which Trixie lacks. */
export function ownTimeZone(): string {
  const file =
    !process.env.TZ && existsSync('/etc/localtime') ? realpathSync('/etc/localtime') : '';
  return (
    /zoneinfo\/(.+)/.exec(file)?.[1] ?? Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC'
  );
}

/** User names reserved by Raspberry Pi OS or by Roost. */
const TAKEN = new Set([
  'root',
  'roost',
  'daemon',
  'bin',
  'sys',
  'sync',
  'mail',
  'nobody',
  'messagebus',
  'sshd',
]);

/** Throws ConfigError. */
export function checkHost(host: string): string {
  if (/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i.test(host)) return host;
  throw configError(
    `--host ${host}`,
    'not a valid hostname',
    'set --host to a name of up to 63 letters, digits and hyphens that does not start or end with a hyphen',
  );
}

function canCreateUser(user: string): boolean {
  return !TAKEN.has(user) && /^[a-z][a-z0-9-]{0,31}$/.test(user);
}

/** Throws ConfigError. */
export function checkUser(user: string): string {
  if (TAKEN.has(user))
    throw configError(
      `--user ${user}`,
      'this username is reserved by the system or by Roost',
      'choose another name, for example pi or roost-admin',
    );
  if (canCreateUser(user)) return user;
  throw configError(
    `--user ${user}`,
    'not a valid username',
    'use up to 32 lowercase letters, digits and hyphens, starting with a letter',
  );
}

const OWN_KEYS = ['id_ed25519.pub', 'id_ecdsa.pub', 'id_rsa.pub'];
const PUBLIC_KEY =
  /^(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(256|384|521)|sk-(ssh-ed25519|ecdsa-sha2-nistp256)@openssh\.com) [A-Za-z0-9+/]{40,}={0,2}( [^\p{Cc}]*)?$/u;

const KEY_FILE = {
  what: PLAIN,
  missing: 'specify a public key with --ssh-key',
  folder: 'pass a public key file to --ssh-key',
};

/** Reads the public keys in `path`, or else the user's default ssh key. Throws ConfigError. */
export function readSshKeys(path: string | null, home = homedir()): string[] {
  const file =
    path ?? OWN_KEYS.map((name) => join(home, '.ssh', name)).find((own) => existsSync(own));
  if (file === undefined)
    throw configError(
      '--ssh-key',
      'no SSH public key found in ~/.ssh',
      'create one with ssh-keygen -t ed25519, or specify a key file with --ssh-key',
    );
  const where = shownPath(file);
  const { bytes } = readBytes(file, MAX_SETTINGS_BYTES, KEY_FILE);
  return parsePastedText(bytes, where, (text) => parseSshKeys(text, where));
}

function parseSshKeys(text: string, where: string): string[] {
  if (text.includes('PRIVATE KEY'))
    throw configError(
      where,
      'this is a private key, which must not leave this machine',
      `use the public key instead: --ssh-key ${quoted(`${where}.pub`)}`,
    );
  const lines = text.split(/\r?\n/).map((line) => line.trim());
  const keys = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const invalid = keys.find((line) => !PUBLIC_KEY.test(line));
  if (keys.length > 0 && invalid === undefined) return keys;
  const what =
    invalid === undefined
      ? 'the file contains no public key'
      : `not a valid SSH public key: ${invalid.slice(0, 40)}`;
  throw configError(
    where,
    what,
    'use one key per line, for example: ssh-ed25519 AAAA... you@laptop',
  );
}

type Login = Pick<CardSettings, 'host' | 'user'>;

/** Chooses a card's hostname and user so that the member's SSH address reaches the board. */
export function defaultLogin(id: string, address: string | null, linkHost?: string): Login {
  const { user, host } = parseSshAddress(address ?? '') ?? {};
  // Many routers publish a board's hostname in their own domain.
  const label = host === undefined || isIP(host) ? undefined : host.split('.')[0];
  return {
    host: (mdnsHostname(host) ?? mdnsHostname(linkHost) ?? label ?? id).replaceAll('_', '-'),
    user: user && canCreateUser(user) ? user : 'roost-admin',
  };
}

/** An IP address or an alias is assumed to lead to the board. */
export function reachesCard(address: string | null, card: Login): boolean {
  const { user, host } = parseSshAddress(address ?? '') ?? {};
  const hostname = mdnsHostname(host) ?? card.host;
  return user === card.user && hostname.toLowerCase() === card.host.toLowerCase();
}

export function cardAddress({ user, host }: Login): string {
  return `${user}@${host}.local`;
}

/**
 * The card holds the pre-shared key derived from the password and the SSID (IEEE 802.11i, annex
 * H.4), not the password. That key opens only this network, and reveals the password only if it is
 * easy to guess.
 */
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
  if (bytes > 0 && bytes <= SSID_BYTES && !/\p{Cc}/u.test(ssid) && ssid.isWellFormed()) return;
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
