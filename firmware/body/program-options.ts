/** The options of `program` and `socket` that say what a board needs to run the program. */

import type * as z from 'zod';
import { HOME, homeProblem, linkHint } from '../settings/path.ts';
import { optional, rule, type SchemaKit } from '../settings/schema-kit.ts';
import type { ProgramFilesConfig } from '../settings/swarm-config.ts';
import type { ResolveContext } from './kind.ts';

export interface FilesEntry {
  readonly files?: readonly string[];
  readonly requirements?: string;
}

/** Rejects a leading `~`, because no shell expands these values. */
export const rejectHome = rule(homeProblem);

/** Unlike a command, a deployed path cannot be absolute, so expanding `~` would not help. */
function deployedHomeProblem(path: string): string | null {
  const home = HOME.exec(path)?.[0];
  if (home === undefined) return null;
  return (
    `'${home}' is not expanded here, and the path must be relative to the swarm file's directory; ` +
    `if it is outside, ${linkHint(path)}`
  );
}

/** A program and its arguments. */
export function commandSchema({ z }: SchemaKit) {
  return z
    .array(z.string().regex(/\S/, { error: 'remove the blank argument' }).check(rejectHome))
    .min(1);
}

export function filesSchema({ z }: SchemaKit): z.ZodRawShape {
  const path = z
    .string()
    .regex(/\S/, { error: 'specify a path, or remove the entry' })
    .check(rule(deployedHomeProblem));
  return {
    files: optional(
      z.array(path),
      'Additional files and directories that roost flash deploys with your program, relative to the ' +
        "swarm file. %id is replaced with the member's ID.",
      ['./lib', './maps/%id.json'],
    ),
    requirements: optional(
      path,
      'A pip requirements file that lists the Python packages that your program needs.',
      './requirements.txt',
    ),
  };
}

export function resolveFiles(
  { files, requirements }: FilesEntry,
  { withId, folder }: ResolveContext,
): ProgramFilesConfig {
  return {
    folder,
    ...(files && { files: files.map(withId) }),
    ...(requirements && { requirements: withId(requirements) }),
  };
}
