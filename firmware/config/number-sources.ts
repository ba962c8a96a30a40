/** Reads what this machine knows about a zone's numbers: state files and locks. */

import { join } from 'node:path';
import type { Durable } from '../../src/protocol/index.ts';
import { type KnownNumbering, type Numbering, numberingOf } from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { NumberSources } from './known-numbering.ts';
import { namesIn } from './locations.ts';
import type { ZoneLock } from './members-lock.ts';
import {
  readState,
  type States,
  type StoredNumbering,
  storedNumbering,
} from './stored-numbering.ts';

interface ZoneFolder {
  readonly state: string;
  readonly zone: string;
}

/** The intact states of these members. A visitor has one for each zone. */
function statesOf(
  { state, zone }: ZoneFolder,
  members: readonly { readonly id: string; readonly kind?: string | undefined }[],
): Map<string, Durable> {
  const folders = [state, join(state, zone)].map((path) => ({ path, names: namesIn(path) }));
  const states = new Map<string, Durable>();
  for (const { id, kind } of members) {
    const { path, names } = folders[kind === 'visitor' ? 1 : 0]!;
    const durable = names.includes(`${id}.state`) ? readState(join(path, `${id}.state`)) : null;
    if (durable) states.set(id, durable);
  }
  return states;
}

interface SourceRequest extends ZoneFolder {
  /** The members in the order of the swarm file. */
  readonly file: Numbering;
  readonly locks: readonly ZoneLock[];
  /** The member that is starting. Absent for a tool. */
  readonly self?: string | undefined;
  readonly swarm?: KnownNumbering | null | undefined;
}

export function numberSources(request: SourceRequest): NumberSources {
  const { file, locks, self, swarm } = request;
  const own = numberingOfStates(
    statesOf(
      request,
      file.filter(({ id }) => id === self),
    ),
    request,
  );
  // On a computer that flashes boards, state files are left over from a bench test.
  const isIrrelevant = self === undefined ? locks[0]?.deployed : own?.isDoubtful === false;
  const others = isIrrelevant ? null : numberingOfStates(statesOf(request, file), request);
  return { own, swarm, others, locks };
}

export function numberingOfStates(states: States, request: SourceRequest): StoredNumbering | null {
  const { file, locks, swarm } = request;
  const deleted = [...states.values()]
    .flatMap(({ listed = [] }) => listed)
    .filter(({ id, kind }) => kind === undefined && !file.some((one) => one.id === id));
  return storedNumbering(states, {
    file,
    described: [...(swarm?.members ?? []), ...locks.flatMap(({ members }) => members)],
    states: statesOf(request, [...new Map(deleted.map((one) => [one.id, one])).values()]),
  });
}

/** What the state of one member says, read with the help of a loaded configuration. */
export function ownNumbering(config: SwarmConfig, id: string): StoredNumbering | null {
  const { state, zone, roster, fileRoster = roster } = config;
  const members = numberingOf(roster);
  const own = statesOf(
    config,
    members.filter((one) => one.id === id),
  );
  return numberingOfStates(own, {
    state,
    zone,
    file: numberingOf(fileRoster),
    locks: [{ members, files: [] }],
  });
}
