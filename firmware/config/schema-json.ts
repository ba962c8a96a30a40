/** Generates JSON Schemas for editors from the zod schemas that validate the user's files. */

import * as z from 'zod';
import { padBoardSchema, robotBoardSchema } from '../../hardware/board/schema.ts';
import type { BoardRole } from '../settings/default-boards.ts';

/** Uses draft 7, which yaml-language-server supports best. `name` becomes part of the `$id`. */
export function jsonSchemaText(name: string, title: string, shape: z.ZodType): string {
  const { $schema, ...schema } = z.toJSONSchema(shape, { target: 'draft-7', io: 'input' });
  const head = { $schema, $id: `urn:roost:schema:${name}:1`, title };
  return `${JSON.stringify({ ...head, ...schema }, null, 2)}\n`;
}

/** The JSON Schemas of board files, for editors. */
export function boardSchemaJson(role: BoardRole): string {
  return role === 'robot'
    ? jsonSchemaText('board-robot', 'Roost robot board file', robotBoardSchema)
    : jsonSchemaText('board-pad', 'Roost pad board file', padBoardSchema);
}
