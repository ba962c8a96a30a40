/**
 * `roost update-verify`: checks that an update received over MQTT is intact and meant for this
 * board. Only the board's guard calls it (`slots take-update`).
 *
 * Prints `order=`, `release=` and `serial=`, and `program=yes` if the update includes a program.
 * For a refused update it prints the order, if known, and the reason on stderr.
 */

import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { loadSwarm } from '../../firmware/config/index.ts';
import { version } from '../../firmware/index.ts';
import {
  archOf,
  BoardInstallation,
  publicKeyOf,
  takeProgram,
  takeUpdate,
  UpdateRefused,
} from '../../firmware/update/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';

interface UpdateVerifyOptions {
  readonly folder: string;
  readonly config: string;
  /** File with the serial of the last accepted order. It may be missing. */
  readonly last: string;
}

export async function run({ folder, config: path, last }: UpdateVerifyOptions) {
  needRootsOwn(path);
  const { swarm, update } = loadSwarm(path);
  if (update === null) {
    throw new ExitError('the swarm file on this board has no update.publicKey', EXIT.config);
  }
  const member = memberOf(join(dirname(path), 'member.env'));
  try {
    const { order } = await takeUpdate(folder, publicKeyOf(update.publicKey), {
      swarm,
      member,
      version,
      arch: archOf(),
      lastSerial: serialIn(last),
      nowMs: Date.now(),
      isClockSet: new BoardInstallation().isClockSet,
    });
    const { release, serial, program } = order.value;
    if (program !== undefined) {
      await takeProgram(folder, order.id, program, dirname(path));
      process.stdout.write('program=yes\n');
    }
    process.stdout.write(`order=${order.id}\nrelease=${release}\nserial=${serial}\n`);
  } catch (error) {
    if (!(error instanceof UpdateRefused)) throw error;
    if (error.order !== null) process.stdout.write(`order=${error.order}\n`);
    throw new ExitError(error.message, EXIT.config, { cause: error });
  }
}

/** Any user who can change the swarm file could substitute another release key. */
function needRootsOwn(path: string): void {
  if (process.getuid?.() !== 0) return;
  for (const one of [resolve(path), dirname(resolve(path))]) {
    const { uid, mode } = statSync(one);
    if (uid === 0 && (mode & 0o022) === 0) continue;
    throw new ExitError(
      `${one}: writable by users other than root, so the release key cannot be trusted; flash the board over SSH`,
      EXIT.config,
    );
  }
}

function memberOf(path: string): string {
  const id = /^ROOST_ID=([A-Za-z0-9_-]{1,32})$/m.exec(readFileSync(path, 'utf8'))?.[1];
  if (id === undefined) throw new ExitError(`${path}: ROOST_ID is missing or invalid`, EXIT.config);
  return id;
}

function serialIn(path: string): number {
  let text: string;
  try {
    text = readFileSync(path, 'utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 0;
    throw error;
  }
  // A damaged file must not count as 0, which would accept every update ever signed.
  if (/^\d{1,16}$/.test(text)) return Number(text);
  throw new ExitError(
    `${path}: invalid update serial number; remove this file, and flash the board over SSH`,
    EXIT.config,
  );
}
