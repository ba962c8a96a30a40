/** The schema of a name in the swarm file. */

import * as z from 'zod';
import { NAME_PATTERN } from '../../src/protocol/index.ts';

const NAME_HINT = 'use 1 to 32 letters, digits, - or _';

export function name(description: string, example: string): z.ZodString {
  return z
    .string()
    .regex(NAME_PATTERN, { error: NAME_HINT })
    .meta({ description, examples: [example] });
}
