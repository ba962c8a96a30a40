/** Examines a flashed board as root, with the checks of the release that is installed there. */

import * as z from 'zod';
import { installation } from '../board/installed.ts';
import { failed, type Row } from '../row.ts';
import type { RunScript } from './machine.ts';
import type { ReportSource } from './report.ts';

/** The checks run as the member's user, because root would pass every permission check. */
const DOCTOR = `root=\${1%/} PATH=$PATH:/usr/sbin; shift; cd /usr
as=; [ -n "$root" ] || as="runuser -u roost --"
timeout 180 $as "$root/opt/roost/current/release/bin/roost" doctor --json "$@" 2>&1`;

const result = z.object({
  rows: z.array(
    z.object({
      check: z.string().regex(/^[\w ,.-]+$/),
      status: z.enum(['ok', 'warn', 'fail']),
      detail: z.string(),
      mend: z.string().nullable(),
    }),
  ),
});

export async function installedSource(
  run: RunScript,
  { set, as }: { readonly set: readonly string[]; readonly as?: string },
): Promise<ReportSource> {
  // A login script may print lines before the answer.
  const answer = await run('printf "\\n%s" "$ROOST_ROOT"');
  const paths = installation({ ROOST_ROOT: answer.split('\n').at(-1) });
  const args = [...set.flatMap((one) => ['--set', one]), ...(as ? ['--as', as] : [])];
  const rows = parseRows(await run(DOCTOR, [paths.root, ...args]));
  return { ...paths, run, rows, set, env: {} };
}

function parseRows(output: string): Row[] {
  try {
    return result.parse(JSON.parse(/^\{$.*^\}$/ms.exec(output)?.[0] ?? '')).rows;
  } catch {
    const detail = `roost doctor did not finish on the board: ${output.trim() || 'no output'}`;
    return [
      failed('release', detail, 'install Roost again from your computer with roost flash --all'),
    ];
  }
}
