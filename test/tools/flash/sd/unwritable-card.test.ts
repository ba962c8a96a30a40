/** The errors for a full or read-only card. test/system/machines/sd-card.test.ts mounts real ones. */

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import { planCard } from '../../../../tools/flash/sd/plan.ts';
import { writeCard } from '../../../../tools/flash/sd/write-card.ts';
import { normalize, rejectionOf, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { fakeCard, fakeRequest } from './fake-card.ts';

const folder = fakeCard(join(scratchFolder(), 'card'), 'trixie');

function failWith(call: 'accessSync' | 'fsyncSync', code: string): void {
  const spy = vi.spyOn(fs, call).mockImplementation(() => {
    throw Object.assign(new Error(code), { code });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

test('a card that fills up during the write is reported as full', async () => {
  const card = readCard(folder, 'auto');
  const plan = planCard(card, fakeRequest(), false);
  failWith('fsyncSync', 'ENOSPC');
  const writing = writeCard(card, plan, { onBytes() {}, signal: new AbortController().signal });
  expect(normalize(await rejectionOf(writing))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/card: cannot write to the card: no space left; remove files that you do not need, or use a larger card"`,
  );
});

test('a read-only card is refused', () => {
  failWith('accessSync', 'EROFS');
  expect(normalize(thrownBy(() => readCard(folder, 'auto')))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/card: the card is mounted read-only; check the card's write-protect switch and reinsert it, or repair the partition with fsck.vfat"`,
  );
});
