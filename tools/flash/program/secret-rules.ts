/** The names and contents by which secrets are recognized in any swarm. */

import type { Level, Rule, Secret } from './secret-search.ts';

/** Matches a single text: a name, or the whole of a short file. */
export interface TextRule extends Secret {
  readonly pattern: RegExp;
}

function text(level: Level, what: string, pattern: RegExp): TextRule {
  return { level, what, pattern };
}

function content(level: Level, what: string, ...patterns: RegExp[]): Rule {
  return { level, what, patterns };
}

/** Matched against each component of a path. */
export const NAMES: readonly TextRule[] = [
  text('refused', 'a key', /\.(key|master)$/i),
  text('refused', 'a password file', /\.(password|passwd)$/i),
  text('refused', 'an environment file', /^\.env(\..*|rc)?$|\.env$/i),
  text('refused', 'version control data', /^\.(git|hg|svn)$/),
  text('refused', 'a credential store', /^\.(ssh|gnupg|aws|netrc|npmrc|pypirc)$/),
  text('refused', 'a log', /\.log(\.\d+)?(\.gz)?$|^nohup\.out$/i),
  text('refused', "a broker's database", /^mosquitto\.db$/),
  text('own', 'a credential store', /\.(p12|pfx|jks)$|^secrets\.ya?ml$/i),
  text('withheld', "a monitor's data", /^monitor-(history\.sqlite|notify-\w{6}\.json$)/),
  text('own', 'a notification URL', /^notify\.url/),
  text('withheld', 'a backup', /\.(zip|7z|tgz|tar(\.\w+)?)\.(bak|old|orig|\d+)$/i),
];

/** The name of a file that holds only a password, as for `--wifi-password-file`. */
export const PASSWORD_NAME =
  /^(wi-?fi|wlan|wpa|(.*[-_.]|wifi)?(pass(word|wd|phrase)?|psk|pw)([-_].*)?)(\.(txt|secret|bak|old))?$/i;
export const PASSWORD_TEXT = /^[\x20-\x7e]{8,64}$/;

/** Matched against the whole text of a short file. */
export const WHOLE_TEXTS: readonly TextRule[] = [
  text('refused', 'a swarm key', /^[0-9a-f]{64}$/i),
  text(
    'own',
    'a URL with credentials',
    /^["']?https?:\/\/(?=\S*$)([^/@:]*:[^/@]+@|.*?(ntfy|hook|[?&](token|auth|key|sig)=))/i,
  ),
];

/** A file with only a URL, which is taken for a `urlFile` if its name or mode suggests one. */
export const URL_TEXT = /^["']?https?:\/\/\S+$/i;

const SWARM_FILE = /\bswarm"?:/g;
/** A program's settings may use these words too, but only a swarm file also has robots and a radio. */
const NOTIFY = [SWARM_FILE, /^ *"?notify"?:/gm, /https?:\/\/\w/g];

export const CONTENTS: readonly Rule[] = [
  content('refused', 'a master key', /roost-master-\d+\s+[\w-]{20}/g),
  content('refused', 'a swarm key', /roost-key-\d+\s+swarm=\w/g),
  // The start of every Ed25519 key in PKCS #8, with or without its PEM armor.
  content('refused', 'a release key', /MC4CAQAwBQYDK2VwBCIEI[\w+/]{20}/g),
  content('refused', 'a private key', /PRIVATE KEY-----(?:\s|\\[rn])+(?:[\w+/]{40}|Proc-Type)/g),
  content('refused', "a broker's passwords", /^[\w.-]+:\$[67]\$[\w+/=$]{40}/gm),
  content(
    'refused',
    "a swarm's broker password",
    SWARM_FILE,
    /(?:mqtt|ws)s?:\/\/[^\s:@/]*:[^\s@/]+@/g,
  ),
  content('refused', "a member's state", /^roost-(?:state|places) \d+\s+\S/g),
  content('refused', 'a trace', /^\{"v":\d+,"t":\d+,"mono":/gm),
  content('refused', 'a log', /^\{"level":"\w+","time":"[^"]+","member":/gm),

  // A token from the manual, in a file that is not a valid token file, and the link of `roost up`.
  content(
    'withheld',
    'an access token',
    /^(?:# ?)?[a-z][^\s:=]{0,63}[ \t]+["'`]?[0-9a-f]{48}\W/gim,
  ),
  content('withheld', 'an access token', /\/#token=[\w%-]{16}/g),
  content('own', 'a private key', /^PuTTY-User-Key-File-\d|^-----BEGIN PGP PRIVATE/gm),
  // A finder pattern of the QR code that `roost join` prints: "██ ▄▄▄▄▄ █" in UTF-8.
  content('withheld', 'a QR code', /(?:\xE2\x96\x88){2} (?:\xE2\x96\x84){5} \xE2\x96\x88/g),
  content('own', "a bridge's password", /^[ \t]*remote_password[ \t]+[^\s=:.]/gm),
  content('own', 'password hashes', /^[\w.@-]+:(?:\$(?:apr1|2[aby])\$|\{SHA\})\S{20}/gm),
  content('withheld', 'a broker password', /ROOST_BROKER_PASSWORD(?:=|: )["']?[^\s"'$<{.]/g),
  content('withheld', 'a swarm key', /ROOST_\w{0,40}KEY(?:=|: )["']?[\w+/-]{43}/g),
  content('own', 'a Wi-Fi password', /^(?:\[wifi-security\]|network=\{)/gm, /^[ \t]*psk=\S/gm),
  content('own', 'a Wi-Fi password', /^ *access-points:/gm, /^ +password: \S/gm),
  content(
    'own',
    'a notification URL',
    /hooks\.slack\.com\/\w{1,20}\/\w|discord(?:app)?\.com\/api\/webhooks\/\d|\/\/ntfy\.sh\/[\w-]{8}|\?tpl=yes&/g,
  ),
  content('withheld', 'a notification URL', ...NOTIFY, /^ *"?robots"?:/gm, /^ *"?radio"?:/gm),
  content('own', 'a notification URL', ...NOTIFY),
  content(
    'withheld',
    "a monitor's history",
    /CREATE TABLE stays \(\s+id INTEGER PRIMARY KEY, at_ms/g,
  ),
];
