/** Paths into the configuration, such as `robots.0.board`, and how messages print its values. */

import { homedir } from 'node:os';
import { isObject, type Path, valueAt } from '../../src/common/json.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { withoutSecrets } from '../../src/runtime/credentials.ts';
import { quoted } from '../platform/command-line.ts';

export { isObject as isMapping, type Path, valueAt, withoutSecrets };

export function pathText(path: Path): string {
  return path.join('.');
}

/** The entries of a list of members in a swarm file that may be invalid, with their paths. */
export function membersAt(value: unknown, kind: 'robots' | 'pads' | 'corridors') {
  const members = valueAt(value, [kind]);
  return (Array.isArray(members) ? members : []).map((member: unknown, index) => {
    return { member, path: [kind, index] satisfies Path };
  });
}

/** Whether `path` is `start`, or below it. */
export function startsWith(path: Path, start: Path): boolean {
  return start.every((part, index) => String(path[index]) === String(part));
}

/** Describes a value for a message, without secrets: `the number 3`, `the string '3s'`. */
export function describe(value: unknown): string {
  if (value === undefined || value === null) return 'empty';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'a mapping';
  if (typeof value === 'string')
    return looksLikeKey(value)
      ? 'a secret key (not shown)'
      : `the string '${plainLine(shortened(withoutSecrets(value)))}'`;
  return typeof value === 'number' ? `the number ${value}` : String(value);
}

/** The problem with a value that is not accepted: `invalid value for timing: 'fast'`. */
export function invalidValue(path: Path, value: unknown): string {
  return `invalid value for ${pathText(path)}: ${describe(value).replace(/^the \w+ /, '')}`;
}

function shortened(text: string): string {
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

/** Whether the text is 32 bytes in hex or base64, or a key file or master key. */
export function looksLikeKey(text: string): boolean {
  // Random base64 has 17 capitals on average, and a path of the same length hardly any.
  const isBase64 = /^\s*[\w+/-]{43}=?\s*$/.test(text) && /(?:[A-Z][^A-Z]*){5}/.test(text);
  return isBase64 || /^\s*(?:[0-9a-f]{64}|roost-(?:key|master)-\d+ .*)\s*$/is.test(text);
}

/** The start of a file path that only a shell would expand. */
export const HOME = /^(?:~|\$HOME|\$\{HOME\})(?=\/|$)/;

/** The message for a path that starts as if a shell would expand it; null for any other. */
export function homeProblem(path: string): string | null {
  const home = HOME.exec(path)?.[0];
  if (home === undefined) return null;
  return `'${home}' is not expanded here; use ${path.replace(home, () => homedir())}`;
}

/** How to deploy a path from outside the swarm file's directory. */
export function linkHint(path: string): string {
  const [home = ''] = HOME.exec(path) ?? [];
  const parts = path
    .slice(home.length)
    .replace(/(?<=.)\/$/, '')
    .split('/');
  // A link cannot contain %id or a wildcard, so it points to the directory above.
  const variable = parts.findIndex((part) => /[%*?]/.test(part));
  const target = variable < 0 ? parts : parts.slice(0, variable);
  const name = target.at(-1) ?? '';
  if (/^\.{0,2}$/.test(name)) return 'move the files there, and use a relative path';
  const rest = /[*?]/.test(path) ? [] : parts.slice(target.length);
  const source = home === '' ? quoted(target.join('/')) : `~/${quoted(target.slice(1).join('/'))}`;
  return `create a link there with ln -s ${source} . and use ./${[name, ...rest].join('/')}`;
}

/** Whether YAML would read the unquoted text as something other than a string. */
function isOtherThanText(text: string): boolean {
  const isNumber = !Number.isNaN(Number(text)) || /^[-+]?\.(?:inf|nan)$/i.test(text);
  return isNumber || !/\w/.test(text) || /^(?:true|false|null)$/i.test(text);
}

/** Formats a value as one line of YAML. */
export function inline(value: unknown): string {
  if (typeof value === 'string') {
    if (looksLikeKey(value)) return '...';
    const text = withoutSecrets(value);
    return /^[\w./-]+$/.test(text) && !isOtherThanText(text) ? text : JSON.stringify(text);
  }
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (isObject(value)) {
    const pairs = Object.entries(value).map(([key, part]) => `${key}: ${inline(part)}`);
    return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
  }
  return String(value);
}
