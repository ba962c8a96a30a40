/**
 * `roost join ID` exports a member's keys as a file, over ssh, or as a QR code. On the member,
 * `roost join --accept` imports them.
 */

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  ADMINISTRATOR_ID,
  boardOf,
  findMember,
  formatKeyFile,
  hostedKeyPath,
  keyPath,
  loadSwarm,
  MAX_SECRET_BYTES,
  parseKeyFile,
  readBytes,
  requireKeyFile,
  resolveMemberId,
  type SwarmConfig,
  secretText,
  shownPath,
  sshAddressOf,
} from '../../firmware/config/index.ts';
import { commandFor, quoted, swarmCommand } from '../../firmware/index.ts';
import { checkScope } from '../../firmware/member/index.ts';
import { replaceFile } from '../../firmware/store/index.ts';
import { newestKey } from '../../src/wire/keyring.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { say, warn } from '../cli/say.ts';
import {
  type Administrator,
  memberFile,
  openAdministrator,
  requirePerMemberKeys,
  stillRevoked,
  withKeyFileLock,
  withReadmitted,
} from '../keys/administrator.ts';
import { masterPathBeside } from '../keys/master.ts';
import { writeNew } from '../keys/secret-files.ts';
import { DEFAULT_PATH, parseSshTarget, type SshTarget, writeBySsh } from '../keys/ssh.ts';
import { loadRunningSwarm } from '../members/ask-swarm.ts';

interface JoinOptions {
  readonly id?: string | undefined;
  readonly config: string;
  readonly set: readonly string[];
  /** A path, or `-` for stdout. */
  readonly out?: string;
  /** user@host[:path]. */
  readonly ssh?: string;
  readonly qr?: boolean;
  readonly master?: string;
  readonly force?: boolean;
  /** Readmits a revoked member. */
  readonly readmit?: boolean;
  /** A path. Both `-` and true mean stdin. */
  readonly accept?: string | true;
}

export async function run(typed: JoinOptions): Promise<void> {
  const options = { ...typed, id: typed.id && resolveMemberId(typed.config, typed.id, typed.set) };
  const config = loadSwarm(options.config, { set: options.set, member: options.id });
  if (options.accept !== undefined) {
    await accept(config, options);
    return;
  }
  if (options.id === undefined) throw usageError('a member ID is required: roost join ID');
  if (options.out !== undefined && options.ssh !== undefined)
    throw usageError('--out and --ssh cannot be used together');
  const target = targetOf(config, options.id, options);
  if (options.ssh !== undefined && target === null)
    throw usageError(
      `'${options.ssh}' is not a valid SSH address; use --ssh user@host or --ssh user@host:path`,
    );
  const toTerminal = options.out === undefined && target === null;
  if (toTerminal && !process.stdout.isTTY)
    throw usageError(
      'cannot show the key as a QR code, because the output is not a terminal; use --out FILE to save the key, ' +
        '--ssh user@host to send it, or --out - to print it',
    );
  const line = await lineFor(config, options.id, options);
  if (target !== null) await send(target, line, options);
  else if (options.out !== undefined) await write(options.out, line, options);
  else await show(options.id, line);
}

function targetOf(
  config: SwarmConfig,
  id: string,
  { ssh, out, qr }: JoinOptions,
): SshTarget | null {
  if (ssh !== undefined && /^[^:]+:\d+$/.test(ssh))
    warn(
      `the number in --ssh is a file name; for a port, put ${ssh} in the ssh setting of ${id}, and omit --ssh`,
    );
  if (ssh !== undefined) return parseSshTarget(ssh.replaceAll('%id', id));
  const host = out !== undefined || qr ? null : sshAddressOf(config, id);
  const path = boardOf(config, id) === id ? DEFAULT_PATH : hostedKeyPath(DEFAULT_PATH, id);
  return host === null ? null : { host, path };
}

/** The text of the member's key file. */
async function lineFor(loaded: SwarmConfig, id: string, options: JoinOptions): Promise<string> {
  const { config: path, set, master = null } = options;
  requirePerMemberKeys(loaded, [findMember(loaded, id)]);
  // The key file names revoked members by number. Nothing else in it depends on the numbers.
  const hasRevoked = newestKey(openAdministrator(loaded, master).file.ring).revoked.length > 0;
  const config = hasRevoked ? await loadRunningSwarm(path, { set, member: id }, say) : loaded;
  const member = findMember(config, id);
  const administrator = openAdministrator(config, master);
  const revoked = stillRevoked(administrator.file, config.roster).includes(member);
  if (revoked && !options.readmit)
    throw new ExitError(
      `${id} has been revoked; if you have recovered or replaced it, run: ${commandFor('join', id, '--readmit')}`,
      EXIT.config,
    );
  if (!revoked && options.readmit) throw usageError(`${id} has not been revoked; omit --readmit`);
  if (options.out !== undefined) refuseOverSecrets(options.out, administrator);
  if (revoked) {
    await withKeyFileLock(administrator, () =>
      administrator.save(withReadmitted(administrator.file, id)),
    );
    say(
      `the other members will accept ${id} after the next key rotation; start it, then run: ${swarmCommand('rotate')}`,
    );
  }
  return formatKeyFile(memberFile(administrator, member));
}

/** Even --force must not overwrite the swarm key or the master key, which have no other copy. */
function refuseOverSecrets(path: string, { path: own, masterPath }: Administrator): void {
  const isThat = (other: string) => existsSync(path) && resolvedPath(path) === resolvedPath(other);
  const what = isThat(own)
    ? "the administrator's key file"
    : isThat(masterPath)
      ? 'the master key'
      : null;
  if (what === null) return;
  throw new ExitError(
    `${shownPath(path)}: refusing to overwrite ${what}; specify another file`,
    EXIT.config,
  );
}

/** Resolves the folder but not the last component, so a link stays a link. */
function resolvedPath(path: string): string {
  return join(realpathSync(dirname(path)), basename(path));
}

async function write(path: string, line: string, { force = false }: JoinOptions): Promise<void> {
  if (path === '-') {
    process.stdout.write(`${line}\n`);
    return;
  }
  await writeSecret(path, `${line}\n`, force);
  const others = statSync(path).mode & 0o077;
  const warning =
    others === 0 ? '' : '; other users can read it on this file system, so delete it after use';
  const next = `On the robot or pad, run this in the directory of its swarm file: roost join --accept ${quoted(basename(path))}`;
  process.stderr.write(`roost: wrote ${shownPath(path)}${warning}\n${next}\n`);
}

async function writeSecret(path: string, text: string, force: boolean): Promise<void> {
  if (force) await replaceFile(dirname(path), basename(path), Buffer.from(text));
  else writeNew(path, text, 'use --force to overwrite it', shownPath(path));
}

async function send(
  target: SshTarget,
  line: string,
  { force = false }: JoinOptions,
): Promise<void> {
  await writeBySsh(target, `${line}\n`, { force, program: process.env.ROOST_SSH || 'ssh' });
  say(`wrote ${target.host}:${target.path}, mode 0600`);
}

async function show(id: string, line: string): Promise<void> {
  const { qrPicture } = await import('../keys/qr.ts');
  const picture = qrPicture(line);
  const { columns = 80 } = process.stdout;
  if (columns < picture.columns)
    throw usageError(
      `the QR code needs ${picture.columns} columns, but the terminal has ${columns}; widen the terminal, or use --out`,
    );
  process.stderr.write(
    `This QR code contains the key of ${id}. Anyone who sees or photographs it can impersonate any member.\n` +
      'On the robot or pad, run this command and scan the code: roost join --accept\n',
  );
  process.stdout.write(picture.text);
  process.stderr.write('Afterward, clear the terminal and its scrollback: clear\n');
}

const KEY_FILE = {
  what: 'the key',
  missing: 'check the path given with --accept',
  folder: 'pass a file to --accept',
};

/** The member's side: validates the key text and writes the key file that the swarm file names. */
async function accept(config: SwarmConfig, options: JoinOptions): Promise<void> {
  if (options.out !== undefined || options.ssh !== undefined)
    throw usageError('--accept cannot be used with --out or --ssh');
  if ('env' in config.key)
    throw new ExitError(
      `cannot save the key, because the swarm file reads it from the environment variable ${config.key.env}; ` +
        'set key: { file: ./swarm.key } instead',
      EXIT.config,
    );
  const from = options.accept === true ? '-' : options.accept!;
  const where = from === '-' ? 'stdin' : shownPath(from);
  const bytes =
    from === '-' ? await firstLine() : readBytes(from, MAX_SECRET_BYTES, KEY_FILE).bytes;
  const text = secretText(bytes);
  if (!text.startsWith('roost-key-'))
    throw new ExitError(
      `${where}: not a member key (expected text that starts with roost-key-1); create one with: roost join ID`,
      EXIT.config,
    );
  const file = requireKeyFile(text, where);
  if (file.member === null)
    throw new ExitError(
      `${where}: this is the administrator's key file, not a member's; create a member key with: roost join ID`,
      EXIT.config,
    );
  checkScope(file, config, where);
  findMember(config, file.member);
  if (options.id !== undefined && options.id !== file.member)
    throw new ExitError(`${where}: this key is for ${file.member}, not ${options.id}`, EXIT.config);
  const path = keyPath(config.key.file, file.member);
  refuseOverSwarmKey(path, config.key.file);
  await writeSecret(path, `${text}\n`, options.force ?? false);
  say(
    `saved the key of ${file.member} to ${shownPath(path)}; if ${file.member} is running, restart it`,
  );
}

/** Even --force must not overwrite the swarm key, which has no other copy. */
function refuseOverSwarmKey(path: string, configured: string): void {
  if (path !== keyPath(configured, ADMINISTRATOR_ID)) return;
  const master = masterPathBeside(path);
  const why = existsSync(master) ? ` (found the master key ${shownPath(master)})` : '';
  if (why === '' && !isAdministrators(path)) return;
  throw new ExitError(
    `${shownPath(path)}: refusing to overwrite the administrator's key file${why}; ` +
      'to run members on this machine too, set key: { file: ./%id.key }',
    EXIT.config,
  );
}

/** Whether the file is an administrator's key file. */
function isAdministrators(path: string): boolean {
  if (!existsSync(path)) return false;
  const file = parseKeyFile(secretText(readFileSync(path)));
  return typeof file !== 'string' && file.member === null;
}

const LONGEST_LINE = 4096;

/** Reads one line from stdin. A scanner ends it with Enter, and a pipe by closing. */
async function firstLine(): Promise<Uint8Array> {
  let text = '';
  for await (const chunk of process.stdin.setEncoding('latin1')) {
    text += chunk as string;
    if (text.trimStart().includes('\n') || text.length > LONGEST_LINE) break;
  }
  const [line] = text.trimStart().split('\n');
  return Buffer.from(line!.slice(0, LONGEST_LINE), 'latin1');
}
