/**
 * Copies a key to another machine with the system's ssh.
 *
 * The key goes through stdin, because every user on either machine can read a command line. The
 * remote side reports the file's mode and hash, which confirms that it arrived intact.
 */

import { createHash } from 'node:crypto';
import { quoted } from '../../firmware/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { shellCommand } from '../shell/board-shell.ts';
import { runProgram } from '../shell/run-program.ts';
import { PLAIN_SESSION } from '../shell/ssh/greeting.ts';

export interface SshTarget {
  /** `user@host`, `host`, or a name of ~/.ssh/config. */
  readonly host: string;
  /** Relative to the remote home folder, unless it begins with a slash. */
  readonly path: string;
}

/** The default remote path of a key. */
export const DEFAULT_PATH = 'swarm.key';

/** Parses `user@host[:path]`. Returns null if it is malformed. */
export function parseSshTarget(text: string): SshTarget | null {
  // Strip `~/` as scp does: the remote shell does not expand a quoted tilde.
  const match = /^([A-Za-z0-9_][\w.@%+-]*)(?::(?:~\/)?(.+))?$/.exec(text);
  if (match?.[2] === '~/') return null;
  // Keep a leading hyphen from being read as an option by the remote commands.
  return match ? { host: match[1]!, path: match[2]?.replace(/^-/, './-') ?? DEFAULT_PATH } : null;
}

/**
 * Has no single quotes, so that any login shell can pass it to sh. $1 is the path, and $2 is
 * `force` or empty.
 */
const SCRIPT = [
  'umask 077',
  'if [ -e "$1" ] && [ "$2" != force ]; then echo exists; exit 0; fi',
  'rm -f "$1.part"',
  'cat > "$1.part" && sync && mv -f "$1.part" "$1" || { rm -f "$1.part"; exit 1; }',
  'ls -ld "$1" | cut -c1-10',
  'sha256sum "$1" | cut -c1-64',
].join('\n');

/** Writes `text` to the remote file with mode 0600. Rejects with an ExitError. */
export async function writeBySsh(
  { host, path }: SshTarget,
  text: string,
  { force, program }: { readonly force: boolean; readonly program: string },
): Promise<void> {
  const failure = (what: string): ExitError =>
    new ExitError(`${host}:${path}: ${what}; log in over SSH to investigate`, EXIT.config);
  const argv = ['sh', '-c', SCRIPT, 'roost', path, force ? 'force' : ''];
  const settings = PLAIN_SESSION.flatMap((one) => ['-o', one]);
  const ran = await runProgram([program, ...settings, '--', host, shellCommand(argv)], {
    input: Buffer.from(text),
    onStderr: (output) => process.stderr.write(output),
  }).catch(errorMessage);
  if (typeof ran === 'string') throw failure(ran);
  const { code, stdout } = ran;
  // ssh has printed the reason on stderr.
  if (code === 255)
    throw new ExitError(
      `cannot connect to ${host} over SSH; test the connection with: ssh ${quoted(host)}`,
      EXIT.unreachable,
    );
  if (code !== 0) throw failure(`cannot write ${path} on the remote machine`);
  // The login shell may have printed a greeting.
  if (stdout.endsWith('exists\n'))
    throw usageError(
      `${host}:${path} already exists; specify another path, or use --force to overwrite it`,
    );
  const [mode, hash] = stdout.trim().split('\n').slice(-2);
  if (hash !== createHash('sha256').update(text).digest('hex'))
    throw failure(`${path} does not match the key that was sent`);
  if (!mode?.endsWith('-rw-------'))
    throw failure(`${path} was written with mode ${mode}, so other users may be able to read it`);
}
