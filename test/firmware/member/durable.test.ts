/** What a member starts with, by what its disk has. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDurable } from '../../../firmware/member/resources.ts';
import { openLedgerFile } from '../../../firmware/member/slots/member-slots.ts';
import { openFileStore } from '../../../firmware/store/file-store.ts';
import { StoreError } from '../../../firmware/store/store-error.ts';
import { RELEASES } from '../../released/releases.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const root = scratchFolder();
const random = { uint32: () => 7 };
const quiet = { debug() {}, info() {}, warn() {}, error() {} };
const release = RELEASES[0]!;

function load(name: string, text: string) {
  const folder = join(root, name);
  const store = openFileStore({ folder, id: 'r1', onError: () => {} });
  writeFileSync(store.path, text);
  return { folder, start: () => loadDurable(store, 'r1', random) };
}

test('a state file from a newer version stops the member with an error, and is kept', () => {
  const text = release.text('killed/r1.state').replace('roost-state 1', 'roost-state 2');
  const { folder, start } = load('later', text);
  expect(start).toThrow(StoreError);
  expect(normalize(thrownBy(start))).toMatchInlineSnapshot(
    `"StoreError: <scratch>/later/r1.state was written by a newer version of Roost (format version 2; this release supports up to 1); the member cannot start without this file and has not changed it, so install that version or a newer one"`,
  );
  expect(readFileSync(join(folder, 'r1.state'), 'utf8')).toBe(text);
});

test('a corrupt state file is renamed, and the member becomes non-voting', () => {
  const { folder, start } = load(
    'damaged',
    release.text('killed/r1.state').replace('boot', 'boat'),
  );
  const { durable, warning } = start();
  expect(durable).toMatchObject({ standing: 'outsider', disk: 7, boot: 0 });
  expect(normalize(warning, { time: /(?<=damaged-)\d+/g })).toMatchInlineSnapshot(
    `"<scratch>/damaged/r1.state is damaged (checksum mismatch) and was saved as <scratch>/damaged/r1.state.damaged-<time>. r1 is starting as a non-voting member: it has lost its state, so it can charge but cannot vote or admit robots"`,
  );
  expect(readdirSync(folder)).toEqual([expect.stringMatching(/^r1\.state\.damaged-\d+$/)]);
});

test('a slot ledger from a newer version is rejected and kept', () => {
  const folder = join(root, 'places');
  const options = { folder, id: 'robot', isRobot: true, random, log: quiet };
  const { store } = openLedgerFile(options);
  writeFileSync(store.path, release.text('places/robot.places').replace('places 1', 'places 2'));
  expect(normalize(thrownBy(() => openLedgerFile(options)))).toMatchInlineSnapshot(
    `"StoreError: <scratch>/places/robot.places was written by a newer version of Roost (format version 2; this release supports up to 1); the member cannot start without this file and has not changed it, so install that version or a newer one"`,
  );
  expect(readdirSync(folder)).toEqual(['robot.places']);
});
