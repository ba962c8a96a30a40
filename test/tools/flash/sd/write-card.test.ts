import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sha256 } from '../../../../firmware/update/release.ts';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import type { CardRequest } from '../../../../tools/flash/sd/card-request.ts';
import { planCard } from '../../../../tools/flash/sd/plan.ts';
import { checkFreeSpace, wipeFile, writeCard } from '../../../../tools/flash/sd/write-card.ts';
import { statusOf } from '../../../../tools/flash/sd.ts';
import { normalize, rejectionOf, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { type CardKind, fakeCard, fakeRequest } from './fake-card.ts';

const scratch = scratchFolder();

/** All files below a folder, by their paths. */
function contentOf(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true });
  const files = names
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    files.sort().map((file) => [file.slice(folder.length + 1), readFileSync(file, 'latin1')]),
  );
}

async function flash(folder: string, changes: Partial<CardRequest> = {}, force = false) {
  const request = fakeRequest(changes);
  const card = readCard(folder, 'auto');
  const plan = planCard(card, request, force);
  const seen: number[] = [];
  await writeCard(card, plan, {
    onBytes: (written, total) => seen.push(written / total),
    signal,
  });
  return { plan, seen };
}

/** Never breaks anything off. */
const { signal } = new AbortController();
const newCard = (name: string, kind: CardKind = 'trixie') => fakeCard(join(scratch, name), kind);

describe('writing a card', () => {
  test('writes every file completely, and no others', async () => {
    const folder = newCard('one');
    const before = contentOf(folder);
    const { plan, seen } = await flash(folder);
    const after = contentOf(folder);
    expect(Object.keys(after).sort()).toEqual(
      [...new Set([...Object.keys(before), ...plan.files.map(({ path }) => path)])].sort(),
    );
    expect(after['roost/1.1.0-0123456789ab.deb']).toBe('a package');
    expect(after['kernel8.img']).toBe('kernel');
    expect(seen.length).toBe(plan.files.length);
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    expect(statusOf(readCard(folder, 'auto'))).toMatchObject({
      isWaiting: true,
      holdsKey: true,
      log: [],
    });
  });

  test('replaces the files of an earlier flash', async () => {
    const folder = newCard('two', 'bookworm');
    await flash(folder, { etcTar: Buffer.from('the key of r1') });
    writeFileSync(join(folder, 'roost-first-boot.txt'), 'told of another board\n');
    mkdirSync(join(folder, 'roost/odd'));
    const content = Buffer.from('newer');
    const next = { release: '1.2.0-fedcba987654', content, sha256: sha256(content) };
    const { plan } = await flash(folder, { package: next, etcTar: Buffer.from('the key of r2') });
    expect(readdirSync(join(folder, 'roost')).sort()).toEqual(
      plan.files.flatMap(({ path }) => (path.startsWith('roost/') ? [path.slice(6)] : [])).sort(),
    );
    expect(Object.values(contentOf(folder)).join()).not.toContain('the key of r1');
    expect(existsSync(join(folder, 'roost-first-boot.txt'))).toBe(false);
  });

  test("keeps a backup of another tool's settings", async () => {
    const folder = newCard('three');
    writeFileSync(join(folder, 'user-data'), '#cloud-config\nhostname: mine\n');
    await flash(folder, {}, true);
    const after = contentOf(folder);
    expect(after['user-data.before-roost']).toBe('#cloud-config\nhostname: mine\n');
    expect(after['user-data']).toMatch(/^#.*roost flash --sd.* r3\b/m);
  });

  test('keeps the previous files after a failure', async () => {
    for (const isFlashed of [false, true]) {
      const folder = newCard(`four-${isFlashed}`);
      if (isFlashed) await flash(folder);
      const before = contentOf(folder);
      const card = readCard(folder, 'auto');
      const plan = planCard(card, fakeRequest(), false);
      let chunks = 0;
      const pullOut = () => {
        if (++chunks === 4) throw new Error('the card was pulled out');
      };
      await expect(writeCard(card, plan, { onBytes: pullOut, signal })).rejects.toThrow(
        /pulled out/,
      );
      expect(contentOf(folder)).toEqual(before);
      expect(existsSync(join(folder, 'roost'))).toBe(isFlashed);
    }
  });

  test('reports a card that reads back different data', async () => {
    const folder = newCard('five');
    const before = contentOf(folder);
    const request = fakeRequest();
    const card = readCard(folder, 'auto');
    const plan = planCard(card, request, false);
    const spoil = () => writeFileSync(join(folder, 'roost/etc.tar.part'), 'x');
    expect(
      normalize(await rejectionOf(writeCard(card, plan, { onBytes: spoil, signal }))),
    ).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/five/roost/etc.tar: verification failed: the data on the card differs from what was written; use another card"`,
    );
    expect(contentOf(folder)).toEqual(before);
  });

  test('keeps the previous files after Ctrl-C', async () => {
    const folder = newCard('broken-off');
    const before = contentOf(folder);
    const card = readCard(folder, 'auto');
    const plan = planCard(card, fakeRequest(), false);
    const controller = new AbortController();
    const onBytes = () => controller.abort();
    expect(
      normalize(await rejectionOf(writeCard(card, plan, { onBytes, signal: controller.signal }))),
    ).toMatchInlineSnapshot(
      `"FlashError: <scratch>/broken-off: interrupted; the card was not changed"`,
    );
    expect(contentOf(folder)).toEqual(before);
  });

  test('refuses a card that is too small before it writes', () => {
    const card = readCard(newCard('six'), 'auto');
    const plan = planCard(card, fakeRequest(), false);
    expect(() => checkFreeSpace({ ...card, freeBytes: 45 * 1024 * 1024 }, plan)).not.toThrow();
    expect(
      normalize(thrownBy(() => checkFreeSpace({ ...card, freeBytes: 39 * 1024 * 1024 }, plan))),
    ).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/six: not enough space on the boot partition: 40 MiB required, 39 MiB free; remove files that you do not need, or rewrite the card with Raspberry Pi Imager"`,
    );
  });
});

test('a wiped file is overwritten before it is removed', () => {
  const path = join(scratch, 'secret');
  writeFileSync(path, 'secret');
  // What a hard link shows is what lies on the disk.
  const seen = join(scratch, 'seen');
  linkSync(path, seen);
  wipeFile(path);
  expect(existsSync(path)).toBe(false);
  expect(readFileSync(seen)).toEqual(Buffer.alloc(6));
  wipeFile(path);
});
