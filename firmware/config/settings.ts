/**
 * `--set path=value`: overrides one setting of the file from the command line.
 *
 * The value is YAML, as in the file. A member may be selected by id instead of by index
 * (`robots.r1.rank=3`), and a link in a list by its transport (`radio.mqtt=URL`). A short form is
 * expanded if the path requires it (`timing: lan` becomes `timing: { profile: lan }`).
 */

import { boardMapping } from '../body/bodies.ts';
import { ConfigError, type Problem } from '../settings/config-error.ts';
import type { Setting } from '../settings/finding.ts';
import { misreadings } from '../settings/misreadings.ts';
import { suggestion } from '../settings/nearest.ts';
import { describe, isMapping, type Path, pathText, withoutSecrets } from '../settings/path.ts';
import { readYaml } from '../settings/read-yaml.ts';
import { typedAt } from '../settings/source.ts';
import type { Cause } from '../settings/yaml-causes.ts';

/** Applies the values of --set to `value`, in order and in place. Throws ConfigError. */
export function applySettings(value: Record<string, unknown>, texts: readonly string[]): Setting[] {
  const settings: Setting[] = [];
  const problems: Problem[] = [];
  for (const text of texts) {
    const option = `--set ${withoutSecrets(text)}`;
    const problemOf = ({ what, fix }: Omit<Cause, 'offset'>): Problem => ({
      where: option,
      line: null,
      column: null,
      path: '',
      what,
      mend: fix,
    });
    const refuse = (what: string, fix: string): void => {
      problems.push(problemOf({ what, fix }));
    };
    const split = /^\s*([^=]*?)\s*=(.*)$/s.exec(text);
    const parts = split?.[1]?.split('.') ?? [];
    if (split === null || parts.includes('')) {
      refuse(
        split === null ? "missing '='" : 'the setting name is empty or has an empty part',
        'use path=value, for example --set timing.leaseMs=3000',
      );
      continue;
    }
    // UDP addresses such as %id.local:7440 and [fd00::1]:7440 are not valid YAML without quotes.
    const typed = split[2]!.trim();
    const isAddress = /^(%|\[[^\]\s]+\]:\d+$)/.test(typed);
    const yaml = readYaml(isAddress ? JSON.stringify(typed) : split[2]!, {
      allowsUnknownTags: true,
    });
    if (Array.isArray(yaml)) {
      const [{ what, fix }] = yaml as [Cause];
      refuse(what, fix);
      continue;
    }
    const path = set(value, parts, yaml.value, refuse);
    if (path === null) continue;
    settings.push({
      path,
      option,
      typed,
      typedAt: (inside) => typedAt(yaml.document, inside),
      ...(yaml.suspect && { suspect: problemOf(yaml.suspect) }),
      misreadings: misreadings(yaml.document, split[2]!, { isOption: true }).map(problemOf),
    });
  }
  if (problems.length > 0) throw new ConfigError('the command line', problems);
  return settings;
}

type Refuse = (what: string, fix: string) => void;

/** Returns the path with ids replaced by indices, or null if the setting was refused. */
function set(
  root: Record<string, unknown>,
  parts: readonly string[],
  to: unknown,
  refuse: Refuse,
): Path | null {
  let at: unknown = root;
  const path: (string | number)[] = [];
  for (const [index, part] of parts.entries()) {
    const isLast = index === parts.length - 1;
    if (Array.isArray(at) && pathText(path) === 'radio' && !/^\d+$/.test(part)) {
      const link = linkOf(at, part, refuse);
      if (link === null) return null;
      path.push(link);
      at = at[link];
    }
    if (Array.isArray(at)) {
      const item = itemOf(at, part);
      if (item === null) {
        refuseItem(at, part, pathText(path), refuse);
        return null;
      }
      path.push(item);
      if (isLast) at[item] = to;
      else at = at[item];
    } else if (isMapping(at)) {
      path.push(part);
      if (isLast) put(at, part, to);
      else at = inside(at, part);
    } else {
      refuse(
        `${pathText(path)} is ${describe(at)}, so it has no setting '${part}'`,
        `set the whole value of ${pathText(path)} instead`,
      );
      return null;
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

/** The index of the only link of the transport `name`, or null if the setting was refused. */
function linkOf(links: readonly unknown[], name: string, refuse: Refuse): number | null {
  const keys = links.map((link) => (isMapping(link) ? Object.keys(link) : []));
  const found = keys.flatMap((names, index) => (names.includes(name) ? [index] : []));
  if (found.length === 1) return found[0]!;
  if (found.length > 1) {
    const paths = found.map((index) => `radio.${index}.${name}`).join(' or ');
    refuse(`radio has ${found.length} ${name} links`, `select one: ${paths}`);
  } else {
    const fix = `${suggestion(name, [...new Set(keys.flat())])} (to add a link, set the whole radio list)`;
    refuse(`radio has no '${name}' link`, fix);
  }
  return null;
}

function itemOf(list: readonly unknown[], part: string): number | null {
  const isNumber = /^\d{1,4}$/.test(part);
  const index = isNumber
    ? Number(part)
    : list.findIndex((item) => isMapping(item) && item.id === part);
  return index >= 0 && index < list.length ? index : null;
}

function refuseItem(list: readonly unknown[], part: string, where: string, refuse: Refuse): void {
  const ids = list.flatMap((item) => (isMapping(item) ? [String(item.id)] : []));
  const fix = /^\d+$/.test(part)
    ? `use an index from 0 to ${list.length - 1}`
    : suggestion(part, ids);
  refuse(
    `${where} has no entry '${part}'`,
    list.length === 0 ? `add entries to ${where} first` : fix,
  );
}
