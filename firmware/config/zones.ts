/**
 * Splits a swarm file with several zones.
 *
 * Settings outside `zones` apply to all zones, a zone's own settings override them, and `%zone`
 * stands for the zone's name. The rest of the program handles only single zones, so each zone
 * becomes a `Source` that remembers where its settings are written.
 */

import { hasController } from '../../src/protocol/index.ts';
import { linksIn } from '../radio/transports.ts';
import { ConfigError, configError } from '../settings/config-error.ts';
import { type Finding, locate, withCause } from '../settings/finding.ts';
import { suggestion } from '../settings/nearest.ts';
import { describe, isMapping, type Path, valueAt } from '../settings/path.ts';
import { serialNumber } from '../settings/serial-number.ts';
import { parseSource, readSource, type Source } from '../settings/source.ts';
import { namedMembersOf, writtenGuard } from '../settings/written-members.ts';
import type { ZoneSource } from './derived-settings.ts';
import { shareNames, validateNames } from './display-names.ts';
import { withHubDefaults } from './hub-defaults.ts';
import { expandIds } from './id-range.ts';
import { withListedRobots } from './identical-robots.ts';
import { withoutZone, zoneIn } from './zone-setting.ts';

export interface ZoneChoice {
  /** Used instead of the file's content. */
  readonly text?: string | undefined;
  /** The values of --set. `zone=east` among them selects a zone. */
  readonly set?: readonly string[] | undefined;
  /** Selects this member's zones, beginning with the one in which it starts. */
  readonly member?: string | undefined;
  /** Selects this zone. */
  readonly zone?: string | undefined;
  /** Select all zones of the member, even if `set` names one. */
  readonly isWhole?: boolean | undefined;
}

interface ChosenZones {
  readonly zones: readonly ZoneSource[];
  /** The values of --set, without the one that selected the zone. */
  readonly set: readonly string[];
}

/** Settings of the whole swarm, which a zone cannot override. */
export const NOT_OF_ZONES: readonly string[] = [
  'swarm',
  'zone',
  'zones',
  'hub',
  'bridge',
  'update',
  'notify',
];
const EXAMPLE = 'for example, use zones: { east: {}, west: {} }';
const LISTS = ['robots', 'pads'] as const;

/** The selected zones of a swarm file; all by default. Throws ConfigError. */
export function readZones(
  path: string,
  { text, set = [], member, zone, isWhole = false }: ZoneChoice = {},
): ChosenZones {
  const source = text === undefined ? readSource(path) : parseSource(text, path);
  const { zones } = source.value;
  if (zones === undefined && zone !== undefined)
    throw configError(
      source.shown,
      `cannot select zone '${zone}', because the file has no zones setting`,
      EXAMPLE,
    );
  if (zones === undefined) {
    const only = [zoneSource(source, null, set)];
    refuse(source, validateHub(only));
    return { zones: only, set };
  }
  refuse(source, validateZones(source.value));
  const names = Object.keys(zones as object);
  const given = zone ?? zoneIn(set);
  const others = withoutZone(set);
  if (given !== undefined && !names.includes(given)) {
    const [where, what] =
      zone === undefined
        ? [`--set zone=${given}`, `zone not found in ${path}`]
        : [source.shown, `unknown zone '${given}'`];
    throw configError(where, what, suggestion(given, names));
  }
  const all = withHubZone(names.map((name) => zoneSource(source, name, set)));
  const values = all.map(({ value }) => value);
  for (const value of values)
    for (const { transport, written } of linksIn(value))
      transport.narrowToZone?.(written, value, values);
  refuseDuplicateIds(all);
  refuse(source, validateHub(all));
  refuseIdenticalInSeveralZones(all);
  refuseDuplicateSerialNumbers(all);
  for (const [index, findings] of validateNames(values).entries()) refuse(all[index]!, findings);
  shareNames(values);
  if (given !== undefined && !isWhole)
    return { zones: all.filter(({ value }) => value.zone === given), set: others };
  if (member === undefined) return { zones: all, set: others };
  const own = zonesOf(all, member);
  if (own.length > 0) return { zones: own, set: others };
  const near = suggestion(
    member,
    all.flatMap(membersIn).map(({ id }) => id),
  );
  // Do not list up to two thousand ids.
  const fix = near.startsWith('did') ? near : 'run roost check to list the zones and their members';
  throw configError(path, `member '${member}' not found in any of the ${all.length} zones`, fix);
}

function withHubZone(zones: readonly Source[]): ZoneSource[] {
  const home = zones.find((zone) => membersIn(zone).some(({ id }) => id === zone.value.hub));
  return zones.map((zone) => ({ ...zone, hubZone: home?.value }));
}

/** The zones of a member. It starts in the first: its own, or else the first that it visits. */
function zonesOf(all: readonly ZoneSource[], member: string): ZoneSource[] {
  const found = all.flatMap((zone) =>
    membersIn(zone).flatMap(({ id, visits }) => (id === member ? [{ zone, visits }] : [])),
  );
  return found.sort((a, b) => Number(a.visits) - Number(b.visits)).map(({ zone }) => zone);
}

/**
 * The selected zone, or the one in which the member starts. Throws ConfigError if that is
 * ambiguous.
 */
export function readZone(
  path: string,
  choice: ZoneChoice = {},
): { readonly zone: ZoneSource; readonly set: readonly string[] } {
  const { zones, set } = readZones(path, choice);
  const [zone, ...others] = zones;
  const isMeant = others.length === 0 || choice.member !== undefined;
  if (zone !== undefined && isMeant) return { zone, set };
  const fix = `select one, for example with --set zone=${String(zone?.value.zone)}`;
  throw configError(path, `this command works on one zone, but the file has ${zones.length}`, fix);
}

/** `name` is null for a file with a single zone. `set` is not applied. */
export function zoneSource(source: Source, name: string | null, set?: readonly string[]): Source {
  const { zones: _, ...shared } = source.value;
  const own = name === null ? {} : ((valueAt(source.value, ['zones', name]) ?? {}) as object);
  const merged = name === null ? source.value : { ...shared, zone: name, ...own };
  const zone = typeof merged.zone === 'string' ? merged.zone : '%zone';
  const value = withName(withHubDefaults(merged, set), zone) as Record<string, unknown>;
  const implied = Object.keys(value).filter((key) => !(key in merged));
  const written = new Map<unknown, readonly number[]>();
  const findings: Finding[] = [];
  const pathInZone = (path: Path): Path =>
    path[0] !== undefined && Object.hasOwn(own, path[0]) ? ['zones', name!, ...path] : path;
  const writtenPath = (path: Path): Path => {
    const [key, index, part, ...rest] = path;
    if (name !== null && key === 'zone') return ['zones', name];
    const at = typeof index === 'number' ? written.get(key)?.[index] : undefined;
    if (at === undefined) return pathInZone(path);
    const isRange = part === 'id' && valueAt(merged, [key!, at, 'ids']) !== undefined;
    const inside = part === undefined ? [] : [isRange ? 'ids' : part, ...rest];
    return pathInZone([key!, at, ...inside]);
  };
  for (const key of LISTS) {
    const list = value[key];
    if (!Array.isArray(list)) continue;
    const unfolded = expandIds(list, [key]);
    value[key] = unfolded.list;
    written.set(key, unfolded.written);
    findings.push(...unfolded.findings.map((one) => ({ ...one, path: pathInZone(one.path) })));
  }
  refuse(source, findings);
  return {
    ...source,
    value,
    isWritten:
      name === null && source.isWritten && JSON.stringify(value) === JSON.stringify(source.value),
    has: (path) => source.has(writtenPath(path)),
    typedAt: (path, options) => source.typedAt(writtenPath(path), options),
    positionOf: (path, key) =>
      implied.includes(String(path[0]))
        ? source.positionOf(['hub'], true)
        : source.positionOf(writtenPath(path), key || (name !== null && path[0] === 'zone')),
  };
}

/** A copy with `%zone` replaced in every string. */
function withName(value: unknown, zone: string): unknown {
  if (typeof value === 'string') return value.replaceAll('%zone', zone);
  if (Array.isArray(value)) return value.map((part) => withName(part, zone));
  if (!isMapping(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, withName(part, zone)]),
  );
}

/**
 * Only one zone may have identical robots: slot names are the same in all zones, and topics contain
 * no zone.
 */
function refuseIdenticalInSeveralZones(zones: readonly Source[]): void {
  const alike = zones.filter(({ value }) => withListedRobots(value).anonymous);
  if (alike.length < 2) return;
  const [{ value: first }, zone] = alike as [Source, Source];
  const what = `zones ${first.zone} and ${zone.value.zone} both have identical robots, which would get the same IDs`;
  const fix = 'list the robots instead, for example [{ ids: "%zone-r1..12", board: virtual }]';
  refuse(zone, [{ path: ['robots'], what, fix }]);
}

function validateZones({ zone, zones }: Record<string, unknown>): Finding[] {
  const path = ['zones'];
  if (!isMapping(zones))
    return [{ path, what: `zones must be a mapping, but is ${describe(zones)}`, fix: EXAMPLE }];
  if (Object.keys(zones).length === 0)
    return [{ path, what: 'zones must not be empty', fix: EXAMPLE }];
  const findings = Object.entries(zones).flatMap(([name, own]) => validateZone(name, own ?? {}));
  if (zone === undefined) return findings;
  const what = 'zone and zones cannot be used together';
  return [{ path: ['zone'], atKey: true, what, fix: 'remove one of them' }, ...findings];
}

function validateZone(name: string, own: unknown): Finding[] {
  if (!isMapping(own)) {
    const what = `zones.${name} must be a mapping, but is ${describe(own)}`;
    const fix = `use ${name}: {}, or list the settings that this zone overrides`;
    return [{ path: ['zones', name], what, fix }];
  }
  return NOT_OF_ZONES.filter((key) => key in own).map((key) => ({
    path: ['zones', name, key],
    atKey: true,
    what: `${key} cannot be set inside a zone`,
    fix: 'move it to the top level, or remove it',
  }));
}

/** `path` leads to the ID. A robot that `visits` only passes through. */
function membersIn({ value }: Source) {
  return namedMembersOf(value, ...LISTS).map(({ id, path, member }) => {
    return { id, member, path: [...path, 'id'], visits: member.visitor === true };
  });
}

/**
 * Ids must be unique in the swarm, because topics contain no zone. Only a robot may visit other
 * zones.
 */
function refuseDuplicateIds(zones: readonly Source[]): void {
  const first = new Map<string, { readonly zone: unknown; readonly isPad: boolean }>();
  const all = zones.flatMap((zone) => membersIn(zone).map((named) => ({ ...named, zone })));
  for (const { id, path, zone } of all.filter(({ visits }) => !visits)) {
    const name = zone.value.zone;
    const other = first.get(id)?.zone ?? name;
    if (other !== name) {
      const what = `the ID ${id} is used in both zone ${other} and zone ${name}`;
      const fix =
        'make the ID unique, for example by including %zone, or set visitor: true ' +
        'if the robot only passes through';
      refuse(zone, [{ path, what, fix }]);
    }
    first.set(id, { zone: name, isPad: path[0] === 'pads' });
  }
  for (const { id, path, zone } of all.filter(({ visits }) => visits))
    if (first.get(id)?.isPad) {
      const what = `visitor ${id} in zone ${zone.value.zone} has the same ID as a pad in zone ${first.get(id)!.zone}`;
      refuse(zone, [{ path, what, fix: 'give the robot a different ID' }]);
    }
}

/** The hub serves all zones, and may be in any of them. The schema reports a wrong type. */
function validateHub(zones: readonly Source[]): Finding[] {
  const { hub } = zones[0]!.value;
  if (typeof hub !== 'string') return [];
  const members = zones.flatMap(membersIn);
  const suitable = members
    .filter(({ member, visits }) => !visits && hasController(writtenGuard(member)))
    .map(({ id }) => id);
  if (suitable.includes(hub) || members.length === 0) return [];
  const what = members.some(({ id }) => id === hub)
    ? `the hub ${hub} is a visitor or a pad without a controller`
    : `the hub '${hub}' is not the ID of a robot or pad`;
  const example = suitable.length > 0 ? `, such as ${suitable.at(-1)}` : '';
  return [{ path: ['hub'], what, fix: `name a member whose board is always on${example}` }];
}

/** Every template contains the id, so only zones with different templates can collide. */
function refuseDuplicateSerialNumbers(zones: readonly Source[]): void {
  const path = ['telemetry', 'vda5050SerialNumber'];
  const first = new Map<string, { readonly id: string; readonly zone: Source }>();
  for (const zone of zones) {
    const { value } = withListedRobots(zone.value);
    const template = valueAt(value, path) ?? undefined;
    // The schema reports an invalid template.
    if (template !== undefined && !String(template).includes('%id')) continue;
    for (const { id } of membersIn({ ...zone, value }).filter((one) => one.path[0] === 'robots')) {
      const serial = serialNumber(String(value.swarm), id, template?.toString());
      const other = first.getOrInsert(serial, { id, zone });
      if (other.id === id) continue;
      const what = `${other.id} and ${id} would both have the VDA 5050 serial number ${serial}`;
      const fix = 'use the same template in all zones, such as "%swarm_%id"';
      refuse(template === undefined ? other.zone : zone, [{ path, what, fix }]);
    }
  }
}

function refuse(source: Source, findings: readonly Finding[]): void {
  if (findings.length > 0)
    throw new ConfigError(source.shown, withCause(locate(findings, source, []), source));
}
