/** `roost doctor --report FILE`: writes an archive for a bug report, about this machine or a board. */

import { accessSync, constants, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { loadSwarm, resolveMemberId, sshAddressOf } from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { FlashError } from '../shell/flash-error.ts';
import { openShell } from '../shell/open-shell.ts';
import { diagnose, type Options, printRows, swarmFileOf } from './action.ts';
import { installation } from './board/installed.ts';
import { installedSource } from './report/installed-source.ts';
import { runLocally, runOn } from './report/machine.ts';
import { collectReport, type Report } from './report/report.ts';
import { failed } from './row.ts';

interface ReportOptions extends Options {
  readonly report?: string;
  readonly ssh?: string;
  readonly here?: boolean;
}

/** Failed checks do not change the exit code, because they are what a report is for. */
export async function run(options: ReportOptions): Promise<void> {
  const { report: path, ssh = defaultAddress(options) } = options;
  if (!path)
    throw new ExitError(
      'specify the file to write, for example: --report report.tar.gz',
      EXIT.usage,
    );
  if (ssh?.includes('%id') && !options.as)
    throw new ExitError('a report covers one board; replace %id in --ssh with its ID', EXIT.usage);
  writing(path, () => checkTarget(path));
  const collecting = ssh === undefined ? reportHere(options) : reportOverSsh(ssh, options);
  const { archive, rows, notes } = await collecting.catch((error: unknown) => {
    if (!(error instanceof FlashError)) throw error;
    throw new ExitError(error.message, error.kind === 'refused' ? EXIT.config : EXIT.unreachable);
  });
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
  try {
    const id = resolveMemberId(file, as, set);
    return sshAddressOf(loadSwarm(file, { set, member: id }), id) ?? undefined;
  } catch (error) {
    // The local report describes the invalid file.
    if (error instanceof ConfigError) return undefined;
    throw error;
  }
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
