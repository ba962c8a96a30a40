/** `roost keygen`: creates a swarm key, a master key or a release key. It never overwrites one. */

import { newKeyText } from '../../firmware/config/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { newMasterText } from '../keys/master.ts';
import { writeNew } from './write-new.ts';

interface Options {
  /** Creates a master key instead of a swarm key. */
  readonly master?: boolean;
  /** Creates the key that signs releases for --ota. */
  readonly release?: boolean;
  /** With `release`: only prints the public half of the existing key. */
  readonly public?: boolean;
}

/** `file` defaults to swarm.key, swarm.master or release.key. `-` prints the key. */
export async function run(file: string | undefined, options: Options = {}): Promise<void> {
  const { master = false, release = false } = options;
  if (master && release)
    throw new ExitError('--master and --release cannot be used together', EXIT.usage);
  if (options.public && !release) {
    throw new ExitError('--public requires --release', EXIT.usage);
  }
  if (release) return (await import('./release-key.ts')).run(file, options.public ?? false);
  const path = file ?? (master ? 'swarm.master' : 'swarm.key');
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
