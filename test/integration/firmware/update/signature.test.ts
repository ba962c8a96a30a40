import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  newReleaseKeyText,
  publicKeyText,
  readReleaseKey,
} from '../../../../firmware/update/signature.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();

test('openssl derives the same public key from a release key file', () => {
  const path = join(folder, 'release.key');
  writeFileSync(path, newReleaseKeyText(), { mode: 0o600 });
  const der = execFileSync('openssl', ['pkey', '-in', path, '-pubout', '-outform', 'DER']);
  expect(publicKeyText(readReleaseKey(path))).toBe(
    `ed25519:${der.subarray(-32).toString('base64')}`,
  );
});
