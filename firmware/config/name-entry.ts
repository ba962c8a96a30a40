/** The schemas of identifiers and display names in the swarm file. */

import * as z from 'zod';
import { isDisplayName, MAX_NAME_LENGTH } from '../../src/common/display-name.ts';
import { NAME_PATTERN } from '../../src/protocol/index.ts';
import { described } from '../settings/schema-kit.ts';

const NAME_HINT = 'use 1 to 32 letters, digits, - or _';

export function name(description: string, example: string): z.ZodString {
  return described(z.string().regex(NAME_PATTERN, { error: NAME_HINT }), description, example);
}

export function displayName(role: 'robot' | 'pad', example: string): z.ZodOptional<z.ZodString> {
  return z
    .string()
    .refine(isDisplayName, {
      error: `use one line of 1 to ${MAX_NAME_LENGTH} visible characters, without a space at either end`,
    })
    .optional()
    .meta({
      description: `The display name of the ${role}. Commands accept it in place of the ID, and it can change at any time.`,
      examples: [example],
      minLength: 1,
      maxLength: MAX_NAME_LENGTH,
    });
}
