/** `roost keygen`: a new key for a swarm, its master, or the key that signs releases. Never over an old one. */

import { newKeyText } from '../../../firmware/config/key.ts';
import { newMasterText } from '../../../tools/keys/master.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { writeNew } from './write-new.ts';

interface Options {
  /** Makes a master in place of a key. */
  readonly master?: boolean;
  /** Makes the key that signs releases for --ota. */
  readonly release?: boolean;
  /** With `release`: makes nothing, and prints the public half of the key that is there. */
  readonly public?: boolean;
}

/** `file`: where to write it; `-` prints it; without one, swarm.key, swarm.master or release.key. */
export async function run(file: string | undefined, options: Options = {}): Promise<void> {
  const { master = false, release = false } = options;
  if (master && release) throw new ExitError('make one key at a time', EXIT.usage);
  if (options.public && !release) {
    throw new ExitError('only a release key has a public half: add --release', EXIT.usage);
  }
  if (release) return (await import('./release-key.ts')).run(file, options.public ?? false);
  const path = file ?? (master ? 'swarm.master' : 'swarm.key');
  const text = master ? newMasterText() : newKeyText();
  if (path === '-') {
    process.stdout.write(text);
    return;
  }
  writeNew(path, text, 'remove it if no member uses it');
  process.stderr.write(
    master
      ? `roost: wrote a master to ${path}; it never leaves this machine, but for a backup\n`
      : `roost: wrote a new key to ${path}; give it to every member, and nobody else\n`,
  );
}
