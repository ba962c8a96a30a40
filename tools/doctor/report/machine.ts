/**
 * Reads files and runs commands for a report, locally or over SSH. It needs only a shell, so it also
 * works on a board whose release is older or does not start.
 */

import { type BoardShell, errorSummary } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { runProgram } from '../../shell/run-program.ts';
import type { Row } from '../row.ts';

/** Runs a script for `sh`, and resolves to its stdout. Rejects with a FlashError. */
export type RunScript = (script: string, args?: readonly string[]) => Promise<string>;

export const runLocally: RunScript = async (script, args = []) =>
  (await runProgram(['sh', '-c', script, 'roost', ...args], {})).stdout;

export function runOn(shell: BoardShell): RunScript {
  return async (script, args = []) => {
    const result = await shell.run(script, { args, asRoot: true });
    if (!result.isCut) return result.stdout;
    throw new FlashError(
      'unreachable',
      `${shell.shown}: the connection broke (${errorSummary(result)}); try again`,
    );
  };
}

export interface MachineFile {
  readonly path: string;
  /** Null if this user cannot read the file. */
  readonly content: Buffer | null;
}

/** With an empty IFS, the shell expands the patterns without splitting them at spaces. */
const READ = `IFS=; for pattern; do for file in $pattern; do
  if [ -f "$file" ] && [ -r "$file" ]; then printf "%s\\0" "$file"; head -c 262144 "$file" | base64; printf "\\0"
  elif [ -f "$file" ] || { [ -d "\${file%/*}" ] && [ ! -x "\${file%/*}" ]; }; then printf "%s\\0-\\0" "$file"; fi
done; done; printf end`;

/** Reads the files that exist. In a path, `*` and `%id` match any name. */
export async function readFiles(run: RunScript, paths: readonly string[]): Promise<MachineFile[]> {
  const patterns = paths.map((path) => path.replace(/[[\\\0]/g, '?').replaceAll('%id', '*'));
  const output = await run(READ, patterns);
  if (!/(^|\0|\n)end$/.test(output))
    throw new FlashError(
      'refused',
      'cannot read all the files whose secrets must be removed from the report; move unrelated files out of the directory of the swarm file',
    );
  return [...output.matchAll(/([^\0]*)\0([^\0]*)\0/gy)].map(([, path = '', data = '']) => ({
    path,
    content: data === '-' ? null : Buffer.from(data, 'base64'),
  }));
}

export interface ReportSource {
  readonly run: RunScript;
  readonly rows: readonly Row[];
  /** The absolute paths on the examined machine. */
  readonly root: string;
  readonly swarmFile: string | null;
  readonly state: string;
  readonly set: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}
