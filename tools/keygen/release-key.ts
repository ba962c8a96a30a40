/** `roost keygen --release`: the key that signs what `roost flash --ota` sends. */

import { createPrivateKey } from 'node:crypto';
import { pathArgument } from '../../firmware/index.ts';
import {
  newReleaseKeyText,
  publicKeyText,
  RELEASE_KEY_FILE,
  readReleaseKey,
} from '../../firmware/update/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { quoted } from '../cli/shell.ts';
import { writeNew } from './write-new.ts';

/**
 * Writes a new key and prints the swarm file line with its public half. With `publicOnly`, prints
 * that line for the existing key.
 */
export function run(file: string | undefined, publicOnly: boolean): void {
  const path = file ?? RELEASE_KEY_FILE;
  if (publicOnly) {
    process.stdout.write(`${swarmFileLine(publicKeyText(readReleaseKey(path)))}\n`);
    return;
  }
  if (path === '-') {
    throw new ExitError('a release key cannot be written to stdout; specify a file', EXIT.usage);
  }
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
  process.stdout.write(`${swarmFileLine(publicKeyText(createPrivateKey(text)))}\n`);
}

function swarmFileLine(publicKey: string): string {
  return `update: { publicKey: "${publicKey}" }`;
}
