/**
 * Recognizes the files that must never reach a board as part of a program. They lie in the same
 * folder as the program, and may have been linked, copied or renamed, so each file is judged by
 * its name, its real location and its content.
 */

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import {
  ADMINISTRATOR_ID,
  IDENTICAL_ID,
  MAX_SECRET_BYTES,
  type SwarmConfig,
  secretText,
} from '../../../firmware/config/index.ts';
import { MONITOR_USER } from '../../../firmware/mqtt/index.ts';
import { masterPathBeside } from '../../keys/master.ts';

type Rule = readonly [pattern: RegExp, what: string];

/** Matched against each component of a path. */
const NAMES: readonly Rule[] = [
  [/\.(key|master)$/i, 'a key'],
  [/\.(password|passwd)$/i, 'a password file'],
  [/^\.env(\..*|rc)?$|\.env$/i, 'an environment file'],
  [/^\.(git|hg|svn)$/, 'version control data'],
  [/^\.(ssh|gnupg|aws|netrc|npmrc|pypirc)$/, 'a credential store'],
  [/\.log(\.\d+)?(\.gz)?$|^nohup\.out$/i, 'a log'],
  [/^mosquitto\.db$/, "a broker's database"],
];

const CONTENTS: readonly Rule[] = [
  [/roost-master-\d+\s+[\w-]{20}/, 'a master key'],
  [/roost-key-\d+\s+swarm=\w/, 'a swarm key'],
  [/^\s*[0-9a-f]{64}\s*$/i, 'a swarm key'],
  // The start of every Ed25519 key in PKCS #8, with or without its PEM armor.
  [/MC4CAQAwBQYDK2VwBCIEI[\w+/]{20}/, 'a release key'],
  [/PRIVATE KEY-----(?:\s|\\[rn])+(?:[\w+/]{40}|Proc-Type)/, 'a private key'],
  [/^[\w.-]+:\$[67]\$[\w+/=$]{40}/m, "a broker's passwords"],
  [/^(?=.*\bswarm"?:).*(?:mqtt|ws)s?:\/\/[^\s:@/]*:[^\s@/]+@/s, "a swarm's broker password"],
  [/^roost-(?:state|places) \d+\s/, "a member's state"],
  [/^\{"v":\d+,"t":\d+,"mono":/m, 'a trace'],
  [/^\{"level":"\w+","time":"[^"]+","member":/m, 'a log'],
];

/** A shorter password could occur in a program by chance, so it only matches a whole file. */
const MIN_SEARCHED_LENGTH = 12;

export class PrivateFiles {
  private readonly folder: string;
  /** What lies at each real path. */
  private readonly locations = new Map<string, string>();
  /** The swarm's actual secrets in their usual encodings, as Latin-1 text. */
  private readonly secrets = new Map<string, string>();

  /** `zones` are all zones of one swarm file. */
  constructor(zones: readonly SwarmConfig[], env: NodeJS.ProcessEnv) {
    this.folder = realPath(dirname(zones[0]!.file));
    this.addSecret(Buffer.from(env.ROOST_BROKER_PASSWORD ?? '').toString('latin1'), 'a password');
    for (const { key, broker, boards, state, notify = [] } of zones) {
      const ids = [...boards.keys(), ADMINISTRATOR_ID, IDENTICAL_ID, MONITOR_USER];
      const pathsOf = (path: string) => new Set(ids.map((id) => path.replaceAll('%id', id)));
      if ('env' in key) this.addKey(Buffer.from(env[key.env] ?? ''), 'a swarm key');
      else
        for (const path of pathsOf(key.file)) {
          this.addKey(this.protect(path, 'a swarm key'), 'a swarm key');
          this.addKey(this.protect(masterPathBeside(path), 'the master key'), 'the master key');
        }
      for (const path of broker.passwordFile === null ? [] : pathsOf(broker.passwordFile))
        this.addSecret(this.protect(path, 'a password file').toString('latin1'), 'a password');
      for (const target of notify) {
        const what = 'a notification URL';
        if ('url' in target) this.addSecret(target.url, what);
        if ('urlFile' in target)
          this.addSecret(this.protect(target.urlFile, what).toString('latin1'), what);
      }
      // State may share a folder with the program. Its files are then recognized by content.
      if (!`${this.folder}${sep}`.startsWith(join(realPath(state), sep)))
        this.locations.set(realPath(state), "the swarm's state directory");
    }
  }

  /** What the file or folder at the absolute `path` is, or null if its location allows it. */
  byLocation(path: string, name: string): string | null {
    const real = realPath(path);
    const parts = [...name.split('/'), ...relative(this.folder, real).split(sep)];
    const named = NAMES.find(([pattern]) => parts.some((part) => pattern.test(part)));
    for (let at = real; !`${this.folder}${sep}`.startsWith(join(at, sep)); at = dirname(at)) {
      const known = this.locations.get(at);
      if (known !== undefined) return at === real ? known : `part of ${known}`;
      if (existsSync(join(at, 'roost.passwd'))) return "part of a broker's configuration directory";
      if (basename(at) === '') break;
    }
    return named?.[1] ?? null;
  }

  /** What private data `content` contains, or null. */
  byContent(content: Buffer): string | null {
    // Without zero bytes, UTF-16 text reads like ASCII.
    const text = content.toString('latin1').replaceAll('\0', '');
    const whole = text.replace(/^(\xEF\xBB\xBF|\xFF\xFE|\xFE\xFF)/, '').trim();
    for (const [secret, what] of this.secrets)
      if (secret.length < MIN_SEARCHED_LENGTH ? whole === secret : text.includes(secret))
        return what;
    return CONTENTS.find(([pattern]) => pattern.test(whole))?.[1] ?? null;
  }

  /** Returns the file's content, which is empty if there is no such file. */
  private protect(path: string, what: string): Buffer {
    this.locations.set(realPath(path), what);
    try {
      const stats = statSync(path);
      if (stats.isFile() && stats.size <= MAX_SECRET_BYTES) return readFileSync(path);
    } catch {
      // Most members have no key file of their own.
    }
    return Buffer.alloc(0);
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

  private addSecret(text: string, what: string): void {
    const secret = text.replace(/^\xEF\xBB\xBF|\0/g, '').trim();
    if (secret !== '') this.secrets.set(secret, what);
  }
}

/** The path without links, or the path itself if it does not exist. */
export function realPath(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
