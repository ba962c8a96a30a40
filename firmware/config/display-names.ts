/** Each display name must identify one member of the swarm, because commands accept it. */

import { isDisplayName, nameKey } from '../../src/common/display-name.ts';
import type { Finding } from '../settings/finding.ts';
import { membersAt, type Path, valueAt } from '../settings/path.ts';

interface NamedMember {
  readonly path: Path;
  readonly id: string;
  /** Null if it is absent or invalid. The schema reports the latter. */
  readonly name: string | null;
}

export function namesIn(zone: unknown): NamedMember[] {
  return (['robots', 'pads', 'corridors'] as const)
    .flatMap((kind) => membersAt(zone, kind))
    .flatMap(({ path }) => {
      const [id, name] = [valueAt(zone, [...path, 'id']), valueAt(zone, [...path, 'name'])];
      if (typeof id !== 'string') return [];
      return [{ path, id, name: typeof name === 'string' && isDisplayName(name) ? name : null }];
    });
}

/** Returns the findings of each zone. */
export function validateNames(zones: readonly unknown[]): Finding[][] {
  const entries = zones.map(namesIn);
  const ids = Map.groupBy(entries.flat(), ({ id }) => nameKey(id));
  const idByName = new Map<string, string>();
  const nameById = new Map<string, string>();
  const validate = ({ path, id, name }: NamedMember): Finding[] => {
    if (name === null) return [];
    const refuse = (what: string, fix: string): Finding[] => [
      { path: [...path, 'name'], what, fix },
    ];
    const key = nameKey(name);
    const other = ids.get(key)?.find((member) => member.id !== id);
    if (other)
      return refuse(`the name '${name}' matches the ID of ${other.id}`, `give ${id} another name`);
    const first = idByName.get(key) ?? id;
    if (first !== id)
      return refuse(
        `the name '${name}' is already used by ${first}`,
        'give each robot and pad a name that differs in more than case and spacing',
      );
    const earlier = nameById.get(id) ?? name;
    if (earlier !== name) return refuse(`${id} is already named '${earlier}'`, 'name it only once');
    idByName.set(key, id);
    nameById.set(id, name);
    return [];
  };
  return entries.map((zone) => zone.flatMap(validate));
}

/** Copies a robot's name to its entries in the other zones that it visits. */
export function shareNames(zones: readonly unknown[]): void {
  const named = zones.flatMap(namesIn).filter(({ name }) => name !== null);
  const names = new Map(named.map(({ id, name }) => [id, name]));
  for (const zone of zones)
    for (const { id, path } of namesIn(zone))
      if (path[0] === 'robots' && names.has(id))
        (valueAt(zone, path) as Record<string, unknown>).name ??= names.get(id);
}
