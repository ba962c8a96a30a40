/** The table of bodies. A new body is a record (kind.ts) and a row here. */

import { isMapping } from '../settings/path.ts';
import type { BoardConfig } from '../settings/swarm-config.ts';
import { johnnyFiveBody } from './johnny-five.ts';
import type { BoardEntry, BodyKind } from './kind.ts';
import { plugBody } from './plug.ts';
import { ros2Body } from './ros2.ts';
import { ownBody, programBody, socketBody } from './user-program.ts';
import { virtualBody } from './virtual.ts';

/** In the order of the JSON Schema and of error messages. */
export const BODIES: readonly BodyKind[] = [
  virtualBody,
  johnnyFiveBody,
  programBody,
  socketBody,
  ros2Body,
  ownBody,
  plugBody,
];

export function bodyOf({ kind }: BoardConfig): BodyKind {
  return BODIES.find(({ kinds }) => kinds.includes(kind))!;
}

/** The value of `board:` as a mapping, with a shorthand expanded. Empty for any other value. */
export function boardMapping(board: unknown): BoardEntry {
  if (isMapping(board)) return board;
  const body = BODIES.find(({ name, shorthand }) => name === board && shorthand !== undefined);
  return body === undefined ? {} : { [body.name]: body.shorthand };
}
