/**
 * What the schemas of the swarm file are built from. The record of a transport or a body receives zod
 * as an argument, because every member loads the records and this file, and must start without zod.
 */

import type * as z from 'zod';
import { described } from '../../hardware/board/described.ts';

export { described };

export interface SchemaKit {
  readonly z: typeof z;
  /** The schema of a broker's URL. */
  brokerUrl(description: string): z.ZodString;
}

/** Like `described`, for a setting that may be absent. */
export function optional<Schema extends z.ZodType>(
  schema: Schema,
  description: string,
  ...examples: unknown[]
): z.ZodOptional<Schema> {
  return described(schema.optional(), description, ...examples);
}

/**
 * Rejects the value, or its part at `path`, with `fix` or `problem; fix`. Does nothing for null. The
 * other checks still run, so that the user gets all problems at once.
 */
export function reject(
  { value, issues }: z.core.ParsePayload,
  message: string | null,
  path: PropertyKey[] = [],
): void {
  if (message !== null)
    issues.push({ code: 'custom', input: value, message, path, continue: true });
}

/** For `schema.check`. `problemOf` returns the message for `reject`. */
export function rule<Value>(
  problemOf: (value: Value) => string | null,
): (context: z.core.ParsePayload<Value>) => void {
  return (context) => reject(context, problemOf(context.value));
}
