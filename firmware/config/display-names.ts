/**
 * The IDs and display names in the swarm file. Each display name must identify one member of the
 * swarm, because commands accept it.
 */

import * as z from 'zod';
import { isDisplayName, MAX_NAME_LENGTH, nameKey } from '../../src/common/display-name.ts';
import { NAME_PATTERN } from '../../src/protocol/index.ts';
import type { Finding } from '../settings/finding.ts';
import { described } from '../settings/schema-kit.ts';
import { type NamedMember, namedMembersOf } from '../settings/written-members.ts';

const NAME_HINT = 'use 1 to 32 letters, digits, - or _';

export function name(description: string, example: string): z.ZodString {
  return described(z.string().regex(NAME_PATTERN, { error: NAME_HINT }), description, example);
}

export function displayName(role: 'robot' | 'pad', example: string): z.ZodOptional<z.ZodString> {
  return z
    .string()
    .refine(isDisplayName, {
      error: `use one line of 1 to ${MAX_NAME_LENGTH} visible characters, without a space at either end`,
    })
    .optional()
    .meta({
      description: `The display name of the ${role}. Commands accept it in place of the ID, and it can change at any time.`,
      examples: [example],
      minLength: 1,
      maxLength: MAX_NAME_LENGTH,
    });
}

/** `name` is null if it is absent or invalid. The schema reports the latter. */
type Entry = NamedMember & { readonly name: string | null };

export function namesIn(zone: unknown): Entry[] {
  return namedMembersOf(zone).map((one) => {
    const { name } = one.member;
    return { ...one, name: typeof name === 'string' && isDisplayName(name) ? name : null };
  });
}

/** Returns the findings of each zone. */
export function validateNames(zones: readonly unknown[]): Finding[][] {
  const entries = zones.map(namesIn);
  const ids = Map.groupBy(entries.flat(), ({ id }) => nameKey(id));
  const idByName = new Map<string, string>();
  const nameById = new Map<string, string>();
  const validate = ({ path, id, name }: Entry): Finding[] => {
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
  for (const { id, path, member } of zones.flatMap(namesIn))
    if (path[0] === 'robots' && names.has(id)) member.name ??= names.get(id);
}
