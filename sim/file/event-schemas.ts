/**
 * The schema of each script event, derived from its fields (sim/faults/fields.ts). An event is a
 * mapping in which the event's name is the key of its target: `{ at: 10s, crash: r2, for: 3s }`.
 */

import * as z from 'zod';
import { EVENT_NAMES, type EventName, fieldsOf } from '../faults/faults.ts';
import type { AnyField, ScriptFields, Shape } from '../faults/fields.ts';

export const EVENT_SCHEMAS = Object.fromEntries(
  EVENT_NAMES.map((name) => [name, schemaOfAll(fieldsOf(name))]),
) as Readonly<Record<EventName, z.ZodObject>>;

/** Keys that accompany an event's name and are not event names themselves. */
export const FIELD_KEYS: ReadonlySet<string> = new Set(
  EVENT_NAMES.flatMap((name) => Object.keys(fieldsOf(name))).filter(
    (key) => !Object.hasOwn(EVENT_SCHEMAS, key),
  ),
);

/** The schema of a field as it is written in a file. */
export function schemaOf(field: AnyField): z.ZodType {
  const { help, example } = field;
  const schema = shaped(field.shape).meta({ description: help, examples: [example] });
  return 'absent' in field ? schema.optional() : schema;
}

function schemaOfAll(fields: ScriptFields): z.ZodObject {
  return z.strictObject(
    Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, schemaOf(field)])),
  );
}

function shaped(shape: Shape): z.ZodType {
  switch (shape.is) {
    case 'text': {
      const { pattern, fix } = shape;
      const error = typeof fix === 'string' ? fix : ({ input }: Given) => fix(String(input));
      return z.string().regex(pattern, { error });
    }
    case 'number':
      return (shape.whole ? z.int() : z.number()).min(shape.min).max(shape.max);
    case 'flag':
      return z.boolean();
    case 'choice':
      return z.enum(shape.of);
    case 'list':
      return z.array(schemaOf(shape.of)).min(1);
    case 'mapping': {
      const { fields, lacks = () => null } = shape;
      return schemaOfAll(fields).superRefine((given, context) => {
        const message = lacks(given);
        if (message !== null) context.addIssue({ code: 'custom', message });
      });
    }
  }
}

interface Given {
  readonly input?: unknown;
}
