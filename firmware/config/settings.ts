/**
 * `--set path=value`: overrides one setting of the file from the command line.
 *
 * The value is YAML, as in the file. A member may be selected by id instead of by index
 * (`robots.r1.rank=3`), and a link in a list by its transport (`radio.mqtt=URL`). A short form is
 * expanded if the path requires it (`timing: lan` becomes `timing: { profile: lan }`).
 */

import { boardMapping } from '../body/bodies.ts';
import { ConfigError, type Problem, unlocated } from '../settings/config-error.ts';
import type { Setting } from '../settings/finding.ts';
import { misreadings } from '../settings/misreadings.ts';
import { suggestion } from '../settings/nearest.ts';
import { describe, isMapping, type Path, pathText, withoutSecrets } from '../settings/path.ts';
import { readYaml } from '../settings/read-yaml.ts';
import { typedAt } from '../settings/source.ts';
import type { Cause } from '../settings/yaml-causes.ts';

/** Applies the values of --set to `value`, in order and in place. Throws ConfigError. */
export function applySettings(value: Record<string, unknown>, texts: readonly string[]): Setting[] {
  const results = texts.map((text) => apply(value, text));
  const problems = results.filter((result) => 'mend' in result);
  if (problems.length > 0) throw new ConfigError('the command line', problems);
  return results as Setting[];
}

function apply(value: Record<string, unknown>, text: string): Setting | Problem {
  const option = `--set ${withoutSecrets(text)}`;
  const problemOf = ({ what, fix }: Refusal): Problem => unlocated(option, what, fix);
  const [, name, written = ''] = /^\s*([^=]*?)\s*=(.*)$/s.exec(text) ?? [];
  const parts = name?.split('.');
  if (parts === undefined || parts.includes('')) {
    const what = parts ? 'the setting name is empty or has an empty part' : "missing '='";
    return problemOf({ what, fix: 'use path=value, for example --set timing.leaseMs=3000' });
  }
  // UDP addresses such as %id.local:7440 and [fd00::1]:7440 are not valid YAML without quotes.
  const typed = written.trim();
  const isAddress = /^(%|\[[^\]\s]+\]:\d+$)/.test(typed);
  const yaml = readYaml(isAddress ? JSON.stringify(typed) : written, { allowsUnknownTags: true });
  if (Array.isArray(yaml)) return problemOf(yaml[0]!);
  const path = set(value, parts, yaml.value);
  if ('fix' in path) return problemOf(path);
  return {
    path,
    option,
    typed,
    typedAt: (inside) => typedAt(yaml.document, inside),
    ...(yaml.suspect && { suspect: problemOf(yaml.suspect) }),
    misreadings: misreadings(yaml.document, written, { isOption: true }).map(problemOf),
  };
}

type Refusal = Omit<Cause, 'offset'>;

/** Returns the path with ids replaced by indices. */
function set(root: Record<string, unknown>, parts: readonly string[], to: unknown): Path | Refusal {
  let at: unknown = root;
  const path: (string | number)[] = [];
  for (const [index, part] of parts.entries()) {
    const isLast = index === parts.length - 1;
    if (Array.isArray(at) && pathText(path) === 'radio' && !/^\d+$/.test(part)) {
      const link = linkOf(at, part);
      if (typeof link !== 'number') return link;
      path.push(link);
      at = at[link];
    }
    if (Array.isArray(at)) {
      const item = itemOf(at, part, pathText(path));
      if (typeof item !== 'number') return item;
      path.push(item);
      if (isLast) at[item] = to;
      else at = at[item];
    } else if (isMapping(at)) {
      path.push(part);
      if (isLast) put(at, part, to);
      else at = inside(at, part);
    } else {
      const what = `${pathText(path)} is ${describe(at)}, so it has no setting '${part}'`;
      return { what, fix: `set the whole value of ${pathText(path)} instead` };
    }
  }
  return path;
}

/** Descends into `key`, creating a missing mapping or expanding a short form. */
function inside(mapping: Record<string, unknown>, key: string): unknown {
  const found = Object.hasOwn(mapping, key) ? mapping[key] : undefined;
  let long = found;
  if (found === undefined || found === null) long = {};
  else if (key === 'timing' && typeof found === 'string') long = { profile: found };
  else if (key === 'board' && typeof found === 'string')
    long = { [found]: {}, ...structuredClone(boardMapping(found)) };
  if (long !== found) put(mapping, key, long);
  return long;
}

/** A plain assignment to `__proto__` would change the prototype. */
function put(mapping: Record<string, unknown>, key: string, value: unknown): void {
  const plain = { value, writable: true, enumerable: true, configurable: true };
  Object.defineProperty(mapping, key, plain);
}

/** The index of the only link of the transport `name`. */
function linkOf(links: readonly unknown[], name: string): number | Refusal {
  const keys = links.map((link) => (isMapping(link) ? Object.keys(link) : []));
  const found = keys.flatMap((names, index) => (names.includes(name) ? [index] : []));
  if (found.length === 1) return found[0]!;
  if (found.length > 1) {
    const paths = found.map((index) => `radio.${index}.${name}`).join(' or ');
    return { what: `radio has ${found.length} ${name} links`, fix: `select one: ${paths}` };
  }
  const fix = `${suggestion(name, [...new Set(keys.flat())])} (to add a link, set the whole radio list)`;
  return { what: `radio has no '${name}' link`, fix };
}

function itemOf(list: readonly unknown[], part: string, where: string): number | Refusal {
  const index = /^\d{1,4}$/.test(part)
    ? Number(part)
    : list.findIndex((item) => isMapping(item) && item.id === part);
  if (index >= 0 && index < list.length) return index;
  const what = `${where} has no entry '${part}'`;
  if (list.length === 0) return { what, fix: `add entries to ${where} first` };
  if (/^\d+$/.test(part)) return { what, fix: `use an index from 0 to ${list.length - 1}` };
  const ids = list.flatMap((item) => (isMapping(item) ? [String(item.id)] : []));
  return { what, fix: suggestion(part, ids) };
}
