/** The key `board` of a robot or pad in the swarm file, assembled from the records of all bodies. */

import * as z from 'zod';
import { BODIES, boardMapping } from '../body/bodies.ts';
import type { BoardEntry, BodyKind, EntryIssue, Wiring } from '../body/kind.ts';
import type { BoardRole } from '../settings/default-boards.ts';
import { described, reject } from '../settings/schema-kit.ts';
import type { BoardConfig } from '../settings/swarm-config.ts';
import { brokerUrl } from './broker-entry.ts';

/** The published JSON Schema lists these keys first. All others follow in the order of `BODIES`. */
const FIRST_KEYS = ['virtual', 'johnny-five', 'port', 'file', 'program', 'socket', 'own', 'ros2'];

/** Accepts the name of a body, or a mapping that selects one body and sets its options. */
export function boardEntry(role: BoardRole) {
  const bodies = BODIES.filter((body) => (role === 'robot' ? body.openRobot : body.openPad));
  const keys: z.ZodRawShape = Object.assign(
    {},
    ...bodies.map((body) => body.schema({ z, brokerUrl }, role)),
  );
  const first = FIRST_KEYS.filter((key) => key in keys).map((key) => [key, keys[key]!] as const);
  const long = z
    .strictObject({ ...Object.fromEntries(first), ...keys })
    .check((context) => {
      // Do not also report a misspelled key as missing.
      if (context.issues.length > 0) return;
      for (const { key, message } of entryIssues(context.value, bodies))
        reject(context, message, key === null ? [] : [key]);
    })
    .meta(editorRules(bodies));
  const short = bodies.filter(({ shorthand }) => shorthand !== undefined).map(({ name }) => name);
  return described(
    z.union([z.enum(short), long]),
    'The hardware that this member controls. Use virtual for simulated hardware, johnny-five for ' +
      'an Arduino or Raspberry Pi pins, program or socket for your own program, ' +
      `or ${role === 'robot' ? 'ros2 for a Nav2 robot' : 'plug for a smart plug'}.`,
    'virtual',
    { 'johnny-five': 'firmata', port: '/dev/ttyACM0' },
  );
}

/** The rules of `entryIssues` as JSON Schema, for editors. */
function editorRules(bodies: readonly BodyKind[]) {
  const dependencies: Record<string, object> = Object.fromEntries(
    bodies.map(({ name, options }) => [name, { propertyNames: { enum: [name, ...options] } }]),
  );
  for (const [key, rules] of bodies.flatMap((body) => Object.entries(body.editorRules ?? {}))) {
    dependencies[key] = { ...dependencies[key], ...rules };
  }
  return { anyOf: bodies.map(({ name }) => ({ required: [name] })), dependencies };
}

/** A mapping must select exactly one body, and may only set the options of that body. */
function entryIssues(entry: BoardEntry, bodies: readonly BodyKind[]): EntryIssue[] {
  const [selected, ...others] = bodies.filter(({ name }) => entry[name] !== undefined);
  if (selected === undefined) {
    const message =
      'use virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }';
    return [{ key: null, message }];
  }
  const { name, options } = selected;
  const subject = name === 'virtual' ? 'a virtual board' : `a board of type ${name}`;
  const known = [...bodies.map((body) => body.name), ...options];
  return [
    ...others.map(({ name: key }) => {
      return { key, message: `${key} cannot be combined with ${name}; remove one of them` };
    }),
    ...Object.keys(entry)
      .filter((key) => entry[key] !== undefined && !known.includes(key))
      .map((key) => ({ key, message: `${key} does not apply to ${subject}; remove it` })),
    ...[selected, ...others].flatMap((body) => body.validateEntry?.(entry, name) ?? []),
  ];
}

/** Resolves the valid `board` of a member. See `ResolveContext` for `wired` and `folder`. */
export function resolveBoard(
  { id, board }: { readonly id: string; readonly board: unknown },
  wired: Wiring | undefined,
  folder: string,
): BoardConfig {
  const entry = boardMapping(board);
  const body = BODIES.find(({ name }) => entry[name] !== undefined)!;
  return body.resolve(entry, { folder, wired, withId: (text) => text.replaceAll('%id', id) });
}
