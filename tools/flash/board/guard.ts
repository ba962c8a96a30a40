/**
 * A client for a board's guard, the `slots` program (docs/reference/deployment.md). Parses its answers and
 * turns its refusals into errors.
 *
 * A bare board has no guard. Read-only commands then pipe the script to `sh`, which leaves nothing
 * behind. Before the first change, the guard is uploaded to a temporary folder, which `cleanUp`
 * removes.
 */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import {
  type BoardShell,
  type CommandResult,
  cutOff,
  errorSummary,
  type RunOptions,
  runAsRoot,
} from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { type EtcFile, etcTar } from '../../shell/tar-stream.ts';
import { type Facts, parseFacts } from './facts.ts';

export type Verdict =
  | { readonly end: 'good'; readonly deployment: number }
  | { readonly end: 'rolled-back'; readonly deployment: number; readonly reason: string }
  | { readonly end: 'trial' }
  /** No trial has ever run. */
  | { readonly end: 'none' };

const INSTALLED = '"$ROOST_ROOT/opt/roost/guard/slots"';
/** $@ is the guard's command and its arguments. */
const CALL = `exec ${INSTALLED} "$@"`;
const IS_INSTALLED = `[ -x ${INSTALLED} ] && echo yes || echo no`;
/** Unpacks the guard from stdin into a temporary folder, and prints the folder's path. */
const MAKE_FOLDER = [
  'umask 077',
  'folder=$(mktemp -d /tmp/roost-guard-XXXXXXXX) || exit',
  // Remove the folder if the upload is cut off.
  'tar -xf - -C "$folder" && echo "$folder" || { rm -rf "$folder"; exit 1; }',
].join('\n');
const CALL_THERE = 'folder=$1; shift; exec sh "$folder/slots" "$@"';
const MANIFEST = 'cat "$ROOST_ROOT/opt/roost/current/release/manifest.json" 2>/dev/null || true';
const VERIFY = 'cd "$ROOST_ROOT/opt/roost/current/release" && sha256sum --status -c SHA256SUMS';
const LEAVE = 'case $1 in /tmp/roost-guard-*) rm -rf "$1" ;; esac';

const FOLDER = join(import.meta.dirname, '../../../firmware/system/guard');

/** The files of this program's guard, for a board that has none yet. `slots` is the program. */
function shippedGuard(): EtcFile[] {
  return readdirSync(FOLDER)
    .filter((name) => statSync(join(FOLDER, name)).isFile())
    .map((path) => ({ path, content: readFileSync(join(FOLDER, path)), isSecret: false }));
}

export class Guard {
  private readonly shell: BoardShell;
  private folder: string | null = null;
  isInstalled: boolean;

  private constructor(shell: BoardShell, isInstalled: boolean) {
    this.shell = shell;
    this.isInstalled = isInstalled;
  }

  /** Rejects with a FlashError if the board is unreachable. */
  static async of(shell: BoardShell): Promise<Guard> {
    const { stdout } = await runAsRoot(shell, IS_INSTALLED);
    return new Guard(shell, stdout.trim() === 'yes');
  }

  /** Read-only, even on a bare board. */
  async facts(): Promise<Facts> {
    return parseFacts(await this.query('facts'));
  }

  /** The hashes of all files in the board's complete releases. */
  async fileHashes(): Promise<Set<string>> {
    return new Set((await this.query('has')).match(/(?<=^|\n)[0-9a-f]{64}(?= {2})/g));
  }

  /** Whether the running release's files match their checksums. */
  async isReleaseIntact(): Promise<boolean> {
    return (await this.shell.run(VERIFY, { asRoot: true })).code === 0;
  }

  /** The hashes of the current program's files, by path. */
  async programHashes(): Promise<Map<string, string>> {
    const lines = (await this.query('has-program')).matchAll(/^([0-9a-f]{64}) {2}([^\n]+)/gm);
    return new Map([...lines].map(([, hash, path]) => [path!, hash!]));
  }

  /** Creates the user and the folders. On a bare board, uploads the guard first. */
  async bootstrap(): Promise<void> {
    if (!this.isInstalled) await this.upload();
    await this.call(['bootstrap']);
  }

  /** Sends a release. `input` is a tar of SHA256SUMS and the files that the board lacks. */
  async receive(id: string, input: Readable): Promise<void> {
    await this.call(['receive', id], { input });
  }

  /** Returns the new deployment's number. `tar` holds the configuration, or only the program. */
  async deploy(id: string, mode: '--etc' | '--program' | '--edit', tar: Readable): Promise<number> {
    const { stdout } = await this.call(['deploy', id, mode], { input: tar });
    const deployment = Number(stdout.trim().split('\n').at(-1));
    if (Number.isInteger(deployment) && deployment > 0) return deployment;
    throw new FlashError(
      'refused',
      `${this.shell.shown}: expected a deployment number from slots deploy, but got: ${stdout}`,
    );
  }

  /** The running release's wire version; null if there is no release or it does not state one. */
  async wire(): Promise<number | null> {
    const { stdout } = await this.shell.run(MANIFEST, { asRoot: true });
    const found = /"wire":\s*(\d+)/.exec(stdout);
    return found === null ? null : Number(found[1]);
  }

  /**
   * Switches to a deployment and follows its trial, which the board completes even if the
   * connection breaks. `need` is the required health, such as `radio=up,store=ok`. Null means no
   * worse than before.
   */
  async try(
    deployment: number,
    {
      waitMs,
      need,
      onLine,
    }: { waitMs: number; need: string | null; onLine: (line: string) => void },
  ): Promise<CommandResult> {
    const wait = String(Math.max(1, Math.ceil(waitMs / 1000)));
    const demand = need === null ? [] : ['--need', need];
    return this.run(['try', String(deployment), '--wait', wait, ...demand], { onLine });
  }

  /** Moves a deployment's swarm file into the current one, whose member keeps running. */
  async apply(deployment: number): Promise<void> {
    await this.call(['apply', String(deployment)]);
  }

  async result(): Promise<Verdict> {
    return parseVerdict(await this.query('result'));
  }

  async rollback(onLine: (line: string) => void): Promise<void> {
    await this.call(['rollback', 'requested manually'], { onLine });
  }

  /** Removes the uploaded guard. */
  async cleanUp(): Promise<void> {
    if (this.folder === null) return;
    await this.shell
      .run(LEAVE, { args: [this.folder], asRoot: true, isCleanup: true })
      .catch(() => {});
    this.folder = null;
  }

  private async upload(): Promise<void> {
    const ran = await this.shell.run(MAKE_FOLDER, { asRoot: true, input: etcTar(shippedGuard()) });
    const folder = ran.stdout.trim();
    if (!folder.startsWith('/tmp/')) throw this.refusal('tmp', ran);
    this.folder = folder;
  }

  private async query(command: string): Promise<string> {
    if (this.isInstalled || this.folder !== null) return (await this.call([command])).stdout;
    const ran = await this.shell.run('exec sh -s -- "$@"', {
      args: [command],
      asRoot: true,
      input: readFileSync(join(FOLDER, 'slots')),
    });
    if (ran.code !== 0) throw this.refusal(command, ran);
    return ran.stdout;
  }

  private async call(argv: readonly string[], options: RunOptions = {}): Promise<CommandResult> {
    const ran = await this.run(argv, options);
    if (ran.code !== 0) throw this.refusal(argv[0]!, ran);
    return ran;
  }

  private run(argv: readonly string[], options: RunOptions): Promise<CommandResult> {
    return this.folder === null
      ? this.shell.run(CALL, { ...options, args: argv, asRoot: true })
      : this.shell.run(CALL_THERE, { ...options, args: [this.folder, ...argv], asRoot: true });
  }

  private refusal(command: string, ran: CommandResult): FlashError {
    if (ran.isCut) return cutOff(this.shell);
    const what = errorSummary(ran).replace(/^slots: /, '');
    return new FlashError('refused', `${this.shell.shown}: ${what || `slots ${command} failed`}`);
  }
}

/** Parses `good 4`, `rolled-back 4 it ended with exit code 1` or `trial`. */
export function parseVerdict(text: string): Verdict {
  const [word = '', number = '', ...reason] = text.trim().split(/\s+/);
  const deployment = Number(number);
  if (word === 'good') return { end: 'good', deployment };
  if (word === 'rolled-back') return { end: 'rolled-back', deployment, reason: reason.join(' ') };
  return word === 'trial' ? { end: 'trial' } : { end: 'none' };
}

export interface ConnectedBoard {
  readonly id: string;
  readonly shell: BoardShell;
  readonly guard: Guard;
  readonly facts: Facts;
  /** When the facts were read, on this machine's wall clock. */
  readonly atMs: number;
}
