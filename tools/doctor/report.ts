/** `roost doctor --report FILE`: writes an archive for a bug report, about this machine or a board. */

import { accessSync, constants, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { loadSwarm, resolveMemberId, sshAddressOf } from '../../firmware/config/index.ts';
import { unlessInvalid } from '../../firmware/index.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { openShell } from '../shell/open-shell.ts';
import { diagnose, type Options, printRows, swarmFileOf } from './action.ts';
import { installation } from './board/installed.ts';
import type { ReportSource } from './report/machine.ts';
import { type RunScript, runLocally, runOn } from './report/machine.ts';
import { collectReport, type Report } from './report/report.ts';
import { failed, type Row } from './row.ts';

interface ReportOptions extends Options {
  readonly report?: string;
  readonly ssh?: string;
  readonly here?: boolean;
}

/** Failed checks do not change the exit code, because they are what a report is for. */
export async function run(options: ReportOptions): Promise<void> {
  const { report: path, ssh = defaultAddress(options) } = options;
  if (!path) throw usageError('specify the file to write, for example: --report report.tar.gz');
  if (ssh?.includes('%id') && !options.as)
    throw usageError('a report covers one board; replace %id in --ssh with its ID');
  writing(path, () => checkTarget(path));
  const collecting = ssh === undefined ? reportHere(options) : reportOverSsh(ssh, options);
  const { archive, rows, notes } = await collecting;
  // Flushed, because the owner may pull the card next.
  writing(path, () => writeFileSync(path, archive, { flush: true }));
  printRows(rows, options);
  for (const note of notes) say(note);
  say(
    `wrote ${path} without keys, passwords and tokens. It contains hostnames and your program's output, so read it before you share it`,
  );
}

/** A board has a copy of the swarm file, including the addresses, but reports on itself. */
function defaultAddress(options: ReportOptions): string | undefined {
  const { as, here, set } = options;
  const file = swarmFileOf(options);
  if (!as || here || file === null || existsSync(installation().swarmFile)) return undefined;
  // The local report describes an invalid file.
  const address = unlessInvalid(() => {
    const id = resolveMemberId(file, as, set);
    return sshAddressOf(loadSwarm(file, { set, member: id }), id);
  });
  return address ?? undefined;
}

async function reportHere(options: Options): Promise<Report> {
  const installed = installation();
  const file = swarmFileOf(options);
  if (file === installed.swarmFile && process.getuid?.() === 0)
    return collectReport(await installedSource(runLocally, options));
  const { rows, state } = await diagnose(options).catch((error: Error) => ({
    rows: [failed('swarm', error.message, 'correct this, so that the other checks can run')],
    state: installed.state,
  }));
  return collectReport({
    run: runLocally,
    rows,
    root: installed.root,
    swarmFile: file === null ? null : resolve(file),
    state,
    set: options.set,
    env: process.env,
  });
}

async function reportOverSsh(ssh: string, options: Options): Promise<Report> {
  const shell = await openShell({ ssh }, options.as ?? '');
  try {
    return await collectReport(await installedSource(runOn(shell), options));
  } finally {
    await shell.close();
  }
}

/** `--report swarm.yaml` is an easy mistake, which must not destroy that file. */
function checkTarget(path: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  accessSync(found ? path : dirname(path), constants.W_OK);
  if (found === undefined) return;
  const isReplaceable =
    found.isFile() && ['', '1f8b'].includes(readFileSync(path).toString('hex', 0, 2));
  if (!isReplaceable) throw new Error('it exists and is not an archive');
}

function writing(path: string, act: () => void): void {
  try {
    act();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new ExitError(
      `cannot write the report to ${path} (${code ?? message}); choose another file, such as /tmp/report.tar.gz`,
      EXIT.config,
    );
  }
}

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

/** Examines a flashed board as root, with the checks of the release that is installed there. */
async function installedSource(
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
