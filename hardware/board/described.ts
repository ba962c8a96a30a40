/** Imports only the types of zod, because a member loads this file and must start without zod. */

import type * as z from 'zod';

/** A setting. Editors and error messages show its description and its examples. */
export function described<Schema extends z.ZodType>(
  schema: Schema,
  description: string,
  ...examples: unknown[]
): Schema {
  return schema.meta({ description, examples });
}
