/**
 * The schema of each script event, derived from its fields (sim/scenario/words.ts). An event is a
 * mapping in which the event's name is the key of its target: `{ at: 10s, crash: r2, for: 3s }`.
 */

import * as z from 'zod';
import { EVENT_NAMES, type EventName, wordsOf } from '../faults/faults.ts';
import type { AnyWord, Shape, Words } from '../scenario/words.ts';

export const VERBS = Object.fromEntries(
  EVENT_NAMES.map((name) => [name, schemaOfAll(wordsOf(name))]),
) as Readonly<Record<EventName, z.ZodObject>>;

/** Keys that accompany an event's name and are not event names themselves. */
export const COMPANIONS: ReadonlySet<string> = new Set(
  EVENT_NAMES.flatMap((name) => Object.keys(wordsOf(name))).filter(
    (key) => !Object.hasOwn(VERBS, key),
  ),
);

/** The schema of a field as it is written in a file. */
export function schemaOf(word: AnyWord): z.ZodType {
  const { help, example } = word;
  const schema = shaped(word.shape).meta({ description: help, examples: [example] });
  return 'absent' in word ? schema.optional() : schema;
}

function schemaOfAll(words: Words): z.ZodObject {
  return z.strictObject(
    Object.fromEntries(Object.entries(words).map(([key, word]) => [key, schemaOf(word)])),
  );
}

function shaped(shape: Shape): z.ZodType {
  switch (shape.is) {
    case 'text': {
      const { pattern, mend } = shape;
      const error = typeof mend === 'string' ? mend : ({ input }: Given) => mend(String(input));
      return z.string().regex(pattern, { error });
    }
    case 'number':
      return (shape.whole ? z.int() : z.number()).min(shape.least).max(shape.most);
    case 'flag':
      return z.boolean();
    case 'choice':
      return z.enum(shape.of);
    case 'list':
      return z.array(schemaOf(shape.of)).min(1);
    case 'mapping': {
      const { words, lacks = () => null } = shape;
      return schemaOfAll(words).superRefine((given, context) => {
        const message = lacks(given);
        if (message !== null) context.addIssue({ code: 'custom', message });
      });
    }
  }
}

interface Given {
  readonly input?: unknown;
}
