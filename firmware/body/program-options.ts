/** The options of `program` and `socket` that say what a board needs to run the program. */

import type * as z from 'zod';
import { HOME, homeProblem, linkHint } from '../settings/path.ts';
import type { SchemaKit } from '../settings/schema-kit.ts';
import type { ProgramFilesConfig } from '../settings/swarm-config.ts';
import type { ResolveContext } from './kind.ts';

export interface FilesEntry {
  readonly files?: readonly string[];
  readonly requirements?: string;
}

/** Rejects a leading `~`, because no shell expands these values. */
export function rejectHome(context: z.core.ParsePayload<string>): void {
  const message = homeProblem(context.value);
  if (message !== null) context.issues.push({ code: 'custom', input: '', message, continue: true });
}

/** Unlike a command, a deployed path cannot be absolute, so expanding `~` would not help. */
function rejectDeployedHome(context: z.core.ParsePayload<string>): void {
  const home = HOME.exec(context.value)?.[0];
  if (home === undefined) return;
  const message =
    `'${home}' is not expanded here, and the path must be relative to the swarm file's directory; ` +
    `if it is outside, ${linkHint(context.value)}`;
  context.issues.push({ code: 'custom', input: '', message, continue: true });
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
    .check(rejectDeployedHome);
  return {
    files: z
      .array(path)
      .optional()
      .meta({
        description:
          'Additional files and directories that roost flash deploys with your program, relative to the ' +
          "swarm file. %id is replaced with the member's ID.",
        examples: [['./lib', './maps/%id.json']],
      }),
    requirements: path.optional().meta({
      description:
        'A pip requirements file that lists the Python packages that your program needs.',
      examples: ['./requirements.txt'],
    }),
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
