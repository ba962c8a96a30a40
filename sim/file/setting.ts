/** Describes the settings of a scenario file, for messages and for the JSON Schema of editors. */

import type * as z from 'zod';
import { described } from '../../hardware/board/described.ts';
import * as fields from '../faults/fields.ts';
import { schemaOf } from './event-schemas.ts';

export { described };

/** A setting that a file may omit. */
export function setting<Schema extends z.ZodType>(
  schema: Schema,
  description: string,
  ...examples: unknown[]
) {
  return described(schema.optional(), description, ...examples);
}

/** A text with the syntax of a script event's field. */
export function text(field: fields.AnyField): z.ZodType<string> {
  return schemaOf(field) as z.ZodType<string>;
}

/** An optional duration. */
export function span(help: string, example: string) {
  return text(fields.span(help, example)).optional();
}
