/**
 * Recognizes the files that must not reach a board as part of a program. They lie in the same
 * folder as the program, and may have been linked, copied or renamed, so each file is judged by
 * its name, its real location and its content.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import {
  ADMINISTRATOR_ID,
  IDENTICAL_ID,
  MAX_SECRET_BYTES,
  type SwarmConfig,
  secretText,
} from '../../../firmware/config/index.ts';
import { attempt, realPath } from '../../../firmware/index.ts';
import { MONITOR_USER } from '../../../firmware/mqtt/index.ts';
import { brokerUrlsOf, NOTIFY_FILE } from '../../broker/hub-settings.ts';
import { masterPathBeside } from '../../keys/master.ts';
import {
  CONTENTS,
  gravest,
  type Level,
  NAMES,
  PASSWORD_NAME,
  PASSWORD_TEXT,
  type Rule,
  type Secret,
  search,
  shortText,
  URL_TEXT,
  WHOLE_TEXTS,
} from './secret-search.ts';
import { ACCESS_TOKENS, readTokenFile } from './token-file.ts';

interface NearbyFile {
  readonly path: string;
  readonly mode: number;
}

/** The swarm file may lie in a home directory, so the search is limited. */
const MAX_ENTRIES = 2000;
const MAX_ENTRIES_PER_FOLDER = 500;
const SKIPPED = /^(node_modules|__pycache__|\.git|\.?venv)$/;

export interface SecretSources {
  readonly env?: NodeJS.ProcessEnv | undefined;
  /** The value of `--wifi-password-file`. */
  readonly wifiPasswordFile?: string | undefined;
}

/** A shorter password could occur in a program by chance, so it only matches a whole file. */
const MIN_SEARCHED_LENGTH = 12;
/** Shorter files can be equal by chance. */
const MIN_COPY_LENGTH = 8;
/** Typed secrets that also occur in ordinary files, such as a table of digits. */
const COMMONPLACE = /^(\d+|(.)\2*|0?123456789.*|abcdefghij.*)$/i;
/** The files whose content is worth looking for in other files, unless their mode marks them. */
const TELLING_NAME = /token|pass|psk|pw|wi-?fi|wlan|wpa|\.(url|key|master|env)\b/i;
/** Roost generates these, also for users that the swarm file does not name, such as a plug. */
const BROKER_PASSWORD = /\/passwords\/[^/]+\.password$/;

/** If more than this share of the files is private, the user's umask is the likely cause. */
const USUAL_SHARE = 0.8;

export class PrivateFiles {
  private readonly folder: string;
  private readonly memberIds: ReadonlySet<string>;
  private readonly isPrivateUsual: boolean;
  /** What lies at each real path. */
  private readonly locations = new Map<string, string>();
  /** The actual secrets in their usual encodings, as Latin-1 text, followed by the general rules. */
  private readonly rules: Rule[] = [];
  /** The actual secrets that only match a whole file. */
  private readonly copies = new Map<string, Secret>();
  private readonly tokens = new Set<string>();

  /** `zones` are all zones of one swarm file. */
  constructor(
    zones: readonly SwarmConfig[],
    { env = process.env, wifiPasswordFile }: SecretSources,
  ) {
    this.folder = realPath(dirname(zones[0]!.file));
    this.memberIds = new Set(zones.flatMap(({ boards }) => [...boards.keys()]));
    this.addSecret(latin1(env.ROOST_BROKER_PASSWORD ?? ''), 'a password');
    for (const zone of zones) this.addZone(zone, env);
    if (wifiPasswordFile !== undefined && wifiPasswordFile !== '-') {
      const text = shortText(readSmall(resolve(wifiPasswordFile))) ?? '';
      for (const secret of [text, text.split('\n')[0]!])
        this.addSecret(secret, 'the Wi-Fi password', 'withheld');
    }
    const nearby = nearbyFiles(this.folder);
    const ordinary = nearby.filter(({ path }) => !TELLING_NAME.test(basename(path)));
    const privateCount = ordinary.filter(({ mode }) => isPrivate(mode)).length;
    this.isPrivateUsual = privateCount > ordinary.length * USUAL_SHARE;
    for (const file of nearby) this.learnFrom(file);
    this.rules.push(...CONTENTS);
  }

  /** What the file or folder at the absolute `path` is, or null if its location allows it. */
  byLocation(path: string, name: string): Secret | null {
    const real = realPath(path);
    const refused = (what: string): Secret => ({ level: 'refused', what });
    for (let at = real; !`${this.folder}${sep}`.startsWith(join(at, sep)); at = dirname(at)) {
      const known = this.locations.get(at);
      if (known !== undefined) return refused(at === real ? known : `part of ${known}`);
      if (existsSync(join(at, 'roost.passwd')))
        return refused("part of a broker's configuration directory");
      if (basename(at) === '') break;
    }
    const parts = [...name.split('/'), ...relative(this.folder, real).split(sep)];
    return gravest(NAMES.filter(({ pattern }) => parts.some((part) => pattern.test(part))));
  }

  /** What private data the file at the absolute `path` contains, or null. */
  byContent(path: string, content: Buffer, mode: number): Secret | null {
    const whole = shortText(content) ?? '';
    return gravest<Secret>([
      this.tokenFile(path, content, mode),
      search(content, this.rules),
      loneSecret(path, whole, mode),
      this.copies.get(whole),
      this.inArchive(content),
    ]);
  }

  private tokenFile(path: string, content: Buffer, mode: number) {
    return readTokenFile(content, {
      names: [basename(path), basename(realPath(path))],
      isPrivate: isPrivate(mode),
      isPrivateUsual: this.isPrivateUsual,
      memberIds: this.memberIds,
      known: this.tokens,
    });
  }

  private inArchive(content: Buffer): Secret | null {
    const head = gzipHead(content);
    const isBackup =
      head === null
        ? isZipOfSecrets(content)
        : (search(head, this.rules)?.level ?? 'own') !== 'own';
    return isBackup ? { level: 'withheld', what: 'a backup of private files' } : null;
  }

  private addZone(zone: SwarmConfig, env: NodeJS.ProcessEnv): void {
    const { key, broker, bridge, boards, state, notify = [] } = zone;
    const ids = [...boards.keys(), ADMINISTRATOR_ID, IDENTICAL_ID, MONITOR_USER];
    const pathsOf = (path: string) => new Set(ids.map((id) => path.replaceAll('%id', id)));
    if ('env' in key) this.addKey(Buffer.from(env[key.env] ?? ''), 'a swarm key');
    else
      for (const path of pathsOf(key.file)) {
        this.addKey(this.protect(path, 'a swarm key'), 'a swarm key');
        this.addKey(this.protect(masterPathBeside(path), 'the master key'), 'the master key');
      }
    const passwordFiles = [broker.passwordFile, bridge?.passwordFile];
    for (const path of passwordFiles.flatMap((file) => (file ? [...pathsOf(file)] : [])))
      this.addSecret(this.protect(path, 'a password file').toString('latin1'), 'a password');
    for (const url of brokerUrlsOf(zone)
      .concat(bridge?.url ?? [])
      .map((one) => parseBrokerUrl(one)))
      if (typeof url !== 'string')
        this.addSecret(latin1(url.password ?? ''), 'a password', 'withheld');
    // `init --hub` writes this file before the owner turns notifications on.
    const prepared = zone.hub === undefined ? [] : [{ urlFile: join(this.folder, NOTIFY_FILE) }];
    for (const target of [...notify, ...prepared]) {
      const what = 'a notification URL';
      if ('url' in target) this.addSecret(target.url, what);
      if ('urlFile' in target)
        this.addSecret(this.protect(target.urlFile, what).toString('latin1'), what);
    }
    // State may share a folder with the program. Its files are then recognized by content.
    if (!`${this.folder}${sep}`.startsWith(join(realPath(state), sep)))
      this.locations.set(realPath(state), "the swarm's state directory");
  }

  /** Remembers a secret that the swarm file does not name, so that its copies are found too. */
  private learnFrom({ path, mode }: NearbyFile): void {
    const name = basename(path);
    if (!isPrivate(mode) && !TELLING_NAME.test(name)) return;
    const content = readSmall(path);
    const tokenFile = this.tokenFile(path, content, mode);
    if (tokenFile?.what === ACCESS_TOKENS)
      for (const token of tokenFile.tokens) {
        this.tokens.add(token);
        this.addSecret(token, 'an access token', 'withheld');
      }
    const whole = shortText(content) ?? '';
    const named = NAMES.find(({ pattern }) => pattern.test(name));
    const what = (named ?? loneSecret(path, whole, mode) ?? tokenFile)?.what;
    if (what === undefined || whole.length < MIN_COPY_LENGTH) return;
    const level = BROKER_PASSWORD.test(path) ? 'withheld' : (tokenFile?.level ?? 'own');
    // Other text may be public, such as a checksum, and so does not taint a file that quotes it.
    const isSearched = URL_TEXT.test(whole) || (named !== undefined && /^[\w+/-]+=*$/.test(whole));
    if (isSearched) this.addSecret(whole, what, level);
    else this.addCopy(whole, { level, what: `a copy of ${what}` });
  }

  /** Returns the file's content, which is empty if there is no such file. */
  private protect(path: string, what: string): Buffer {
    this.locations.set(realPath(path), what);
    return readSmall(path);
  }

  private addKey(content: Buffer, what: string): void {
    const encoded = secretText(content).match(/[0-9a-f]{64}|(?<![\w+/-])[\w+/-]{43}(?![\w+/-])/gi);
    const keys = (encoded ?? []).map((text) =>
      Buffer.from(text, text.length === 64 ? 'hex' : 'base64'),
    );
    for (const key of content.length === 32 ? [content] : keys) {
      for (const encoding of ['latin1', 'hex', 'base64', 'base64url'] as const)
        this.addSecret(key.toString(encoding).replace(/=$/, ''), what);
      this.addSecret(key.toString('hex').toUpperCase(), what);
    }
  }

  private addSecret(text: string, what: string, level: Level = 'refused'): void {
    const secret = text.replace(/^\xEF\xBB\xBF|\0/g, '').trim();
    const isCommonplace = level !== 'refused' && COMMONPLACE.test(secret);
    if (secret.length >= MIN_SEARCHED_LENGTH && !isCommonplace)
      this.rules.push({ level, what, patterns: [secret] });
    else if (secret !== '') this.addCopy(secret, { level, what });
  }

  private addCopy(text: string, secret: Secret): void {
    this.copies.set(text, gravest([this.copies.get(text), secret])!);
  }
}

/** The secret in a file that holds nothing else. `whole` is the file's text. */
function loneSecret(path: string, whole: string, mode: number): Secret | null {
  const name = basename(path);
  const rule = WHOLE_TEXTS.find(({ pattern }) => pattern.test(whole));
  if (rule !== undefined) return rule;
  if (URL_TEXT.test(whole) && isPrivate(mode) && /\.url$|notif|hook|alarm|alert/i.test(name))
    return { level: 'own', what: 'a notification URL' };
  if (!PASSWORD_NAME.test(name) || !PASSWORD_TEXT.test(whole)) return null;
  return { level: 'own', what: 'a password' };
}

function isPrivate(mode: number): boolean {
  return (mode & 0o077) === 0;
}

function latin1(text: string): string {
  return Buffer.from(text).toString('latin1');
}

/** Empty if the file is missing, unreadable or too large for a secret. */
function readSmall(path: string): Buffer {
  // Most members have no key file of their own.
  const stats = attempt(() => statSync(path));
  const isSmall = stats?.isFile() && stats.size <= MAX_SECRET_BYTES;
  return (isSmall && attempt(() => readFileSync(path))) || Buffer.alloc(0);
}

/**
 * Lists the files around the swarm file, where users keep secrets that it does not name.
 * The nearest files come first. Links to files are followed, and links to folders are not.
 * An unreadable file is an error only if the program includes it, which the collector reports.
 */
function nearbyFiles(root: string): NearbyFile[] {
  const files: NearbyFile[] = [];
  const folders = [root];
  let count = 0;
  for (const folder of folders) {
    const entries = attempt(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    if (folder !== root && entries.length > MAX_ENTRIES_PER_FOLDER) continue;
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !SKIPPED.test(entry.name)) folders.push(path);
      const stats = attempt(() => statSync(path));
      if (stats?.isFile()) files.push({ path, mode: stats.mode });
    }
    count += entries.length + 1;
    if (count >= MAX_ENTRIES) break;
  }
  return files;
}

/** Expands to at most about 64 MB. */
const GZIP_HEAD_BYTES = 64 * 1024;
const ZIP_TAIL_BYTES = 1024 * 1024;
const ZIP_ENTRY = Buffer.from('PK\x01\x02', 'latin1');
const ZIP_NAME_LENGTH_AT = 28;
const ZIP_NAME_AT = 46;
const PRIVATE_ENTRY =
  /(^|\/)((swarm|release|ca)\.key|[^/]+\.(master|password)|roost\.passwd|notify\.url|tokens)$/;

/** The start of a gzip file's content, or null. A backup of the swarm's directory may have any name. */
function gzipHead(content: Buffer): Buffer | null {
  if (content[0] !== 0x1f || content[1] !== 0x8b) return null;
  const head = content.subarray(0, GZIP_HEAD_BYTES);
  // The first bytes may have matched by chance.
  return attempt(() => gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }));
}

/** Whether a zip file lists an entry with the name of one of Roost's secrets. */
function isZipOfSecrets(content: Buffer): boolean {
  if (content.toString('latin1', 0, 4) !== 'PK\x03\x04') return false;
  const tail = content.subarray(-ZIP_TAIL_BYTES);
  for (let at = tail.indexOf(ZIP_ENTRY); at >= 0; at = tail.indexOf(ZIP_ENTRY, at)) {
    const start = at + ZIP_NAME_AT;
    if (start > tail.length) break;
    at = start + tail.readUInt16LE(at + ZIP_NAME_LENGTH_AT);
    if (PRIVATE_ENTRY.test(tail.toString('latin1', start, at))) return true;
  }
  return false;
}
