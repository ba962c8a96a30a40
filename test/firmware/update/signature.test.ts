// The release key verifies its own signatures and no others.

import { createPrivateKey } from 'node:crypto';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { publicKeyBytes } from '../../../firmware/settings/public-key.ts';
import {
  newReleaseKeyText,
  publicKeyOf,
  publicKeyText,
  readReleaseKey,
  signMessage,
  verifySignature,
} from '../../../firmware/update/signature.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const privateKey = createPrivateKey(newReleaseKeyText());
const publicKey = publicKeyOf(publicKeyText(privateKey));
const bytes = Buffer.from('an order');

describe('a signature', () => {
  const signature = signMessage('order', bytes, privateKey);

  test('verifies with the public key from the swarm file', () => {
    expect(verifySignature('order', bytes, signature, publicKey)).toBe(true);
  });

  test('fails for other bytes, another purpose or another key, or if it is modified', () => {
    const other = publicKeyOf(publicKeyText(createPrivateKey(newReleaseKeyText())));
    const changed = Buffer.from(signature);
    changed[10]! ^= 1;
    expect(verifySignature('order', Buffer.from('an 0rder'), signature, publicKey)).toBe(false);
    expect(verifySignature('abort', bytes, signature, publicKey)).toBe(false);
    expect(verifySignature('order', bytes, signature, other)).toBe(false);
    expect(verifySignature('order', bytes, changed, publicKey)).toBe(false);
    expect(verifySignature('order', bytes, signature.subarray(1), publicKey)).toBe(false);
    expect(verifySignature('order', bytes, Buffer.alloc(0), publicKey)).toBe(false);
  });
});

describe('the file of a release key', () => {
  const path = join(folder, 'release.key');
  const write = (text: string, mode = 0o600) => {
    writeFileSync(path, text);
    chmodSync(path, mode);
  };

  test.each<[what: string, text: string, mode: number]>([
    ['others may read it', newReleaseKeyText(), 0o644],
    ['it is a key of a swarm', `${'ab'.repeat(32)}\n`, 0o600],
    ['it is empty', '', 0o600],
  ])('is refused when %s', (_what, text, mode) => {
    write(text, mode);
    expect(normalize(thrownBy(() => readReleaseKey(path)))).toMatchSnapshot();
  });

  test('names keygen --release if it is missing', () => {
    expect(() => readReleaseKey(join(folder, 'none'))).toThrow(/keygen --release/);
  });
});

test.each([
  '',
  'ed25519:',
  'ed25519:AAAA',
  `ed25519:${Buffer.alloc(32).toString('base64')}`,
  `ed25519:${Buffer.alloc(31, 'x').toString('base64')}`,
  `${publicKeyText(privateKey)} `,
  // The last base64 character has two unused bits, which are set here.
  'ed25519:MFYMDspwGJYFxLmQtWMEm7kwz5c2ZHM0pEqUQg2MsOZ=',
])('%j is not a public key', (text) => {
  expect(publicKeyBytes(text)).toBeNull();
});
