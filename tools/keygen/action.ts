/** `roost keygen`: creates a swarm key, a master key or a release key. It never overwrites one. */

import { createPrivateKey } from 'node:crypto';
import { newKeyText } from '../../firmware/config/index.ts';
import { pathArgument, quoted } from '../../firmware/index.ts';
import {
  newReleaseKeyText,
  publicKeyText,
  RELEASE_KEY_FILE,
  readReleaseKey,
} from '../../firmware/update/index.ts';
import { usageError } from '../cli/errors.ts';
import { newMasterText } from '../keys/master.ts';
import { writeNew } from '../keys/secret-files.ts';

interface Options {
  /** Defaults to swarm.key, swarm.master or release.key. `-` prints the key. */
  readonly file?: string | undefined;
  /** Creates a master key instead of a swarm key. */
  readonly master?: boolean;
  /** Creates the key that signs releases for --ota. */
  readonly release?: boolean;
  /** With `release`: only prints the public half of the existing key. */
  readonly public?: boolean;
}

export function run(options: Options): void {
  const { file, master = false, release = false } = options;
  if (master && release) throw usageError('--master and --release cannot be used together');
  if (options.public && !release) {
    throw usageError('--public requires --release');
  }
  if (release) releaseKey(file ?? RELEASE_KEY_FILE, options.public ?? false);
  else swarmKey(file ?? (master ? 'swarm.master' : 'swarm.key'), master);
}

function swarmKey(path: string, master: boolean): void {
  const text = master ? newMasterText() : newKeyText();
  if (path === '-') {
    process.stdout.write(text);
    return;
  }
  writeNew(path, text, 'delete it if no member uses it');
  process.stderr.write(
    master
      ? `roost: wrote a master key to ${path}; back it up, and never copy it to a robot or pad\n`
      : `roost: wrote a new key to ${path}; copy it to every member, and keep it secret\n`,
  );
}

/** Returns the text of the new key. */
function writeReleaseKey(path: string): string {
  if (path === '-') throw usageError('a release key cannot be written to stdout; specify a file');
  const text = newReleaseKeyText();
  writeNew(
    path,
    text,
    `print its public key with: roost keygen --release --public ${quoted(pathArgument(path))}`,
  );
  process.stderr.write(
    `roost: wrote a release key to ${path}; back it up, and never copy it to a robot or pad. ` +
      'Add this line to the swarm file of every member:\n',
  );
  return text;
}

/** Prints the swarm file line with the public half of a new key, or with `isExisting`, of the existing one. */
function releaseKey(path: string, isExisting: boolean): void {
  const key = isExisting ? readReleaseKey(path) : createPrivateKey(writeReleaseKey(path));
  process.stdout.write(`update: { publicKey: "${publicKeyText(key)}" }\n`);
}
