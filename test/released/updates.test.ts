/** Updates over MQTT between this version and the releases: up is accepted, down needs consent. */

import { copyFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import semver from 'semver';
import { describe, expect, test } from 'vitest';
import { version } from '../../firmware/platform/manifest.ts';
import { archOf } from '../../firmware/update/release.ts';
import { publicKeyOf } from '../../firmware/update/signature.ts';
import type { takeUpdate } from '../../firmware/update/take.ts';
import { roostHere } from '../bin/roost-here.ts';
import { makeOrder, PUBLIC_KEY, writeRelease } from '../firmware/update/stage.ts';
import { scratchFolder } from '../support/scratch.ts';
import { RELEASES } from './releases.ts';

const scratch = scratchFolder();
const SWARM = `swarm: orchard
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:1883" }
telemetry: { mqtt: "mqtt://127.0.0.1:1883" }
update: { publicKey: "${PUBLIC_KEY}" }
robots: [{ id: r1, board: virtual }]
pads: [{ id: p1, board: virtual }]
`;

/** A board's folder, with a signed update that its member has received into `update`. */
async function boardWithUpdate(to: string, downgrade = false) {
  const board = mkdtempSync(join(scratch, 'board-'));
  const release = writeRelease(join(board, 'sent'), { 'lib/a.js': 'a' }, { version: to });
  const order = await makeOrder(release, { downgrade });
  const files = join(board, 'update/files');
  mkdirSync(files, { recursive: true });
  writeFileSync(join(board, 'update/order'), order.text);
  for (const { path, sha256 } of [
    ...release.files,
    { path: 'SHA256SUMS', sha256: order.value.sums },
  ])
    copyFileSync(join(release.folder, path), join(files, sha256));
  writeFileSync(join(board, 'swarm.yaml'), SWARM, { mode: 0o600 });
  writeFileSync(join(board, 'member.env'), 'ROOST_ID=r1\n');
  return { board, id: release.id };
}

/** The command that the guard of a board with this version runs. */
function verify(board: string) {
  return roostHere(['update-verify', 'update', '-c', 'swarm.yaml', '--last', 'last'], {
    cwd: board,
  });
}

// The commit that `npm run release` tags contains a baseline of its own version, named after it.
const earlier = RELEASES.filter(
  ({ name, reportedVersion }) => name !== version && semver.gte(reportedVersion, '0.7.0'),
);

describe.each(earlier)('release $name', ({ name, reportedVersion, unpacked }) => {
  test('is refused by a board with this version', async () => {
    const { code, stdout, stderr } = await verify((await boardWithUpdate(reportedVersion)).board);
    expect(code).toBe(3);
    expect(stdout).not.toContain('release=');
    for (const named of [reportedVersion, version, '--downgrade']) expect(stderr).toContain(named);
  });

  test('is accepted by that board if the operator allows a downgrade', async () => {
    const { board, id } = await boardWithUpdate(reportedVersion, true);
    const { code, stdout } = await verify(board);
    expect(code).toBe(0);
    expect(stdout).toContain(`release=${id}\n`);
  });

  test('accepts this version with its own code', async () => {
    const module = join(scratch, `${name}.mjs`);
    writeFileSync(module, unpacked('take-update.mjs.br'));
    const released: { takeUpdate: typeof takeUpdate } = await import(module);
    const { board, id } = await boardWithUpdate(version);
    const taken = await released.takeUpdate(join(board, 'update'), publicKeyOf(PUBLIC_KEY), {
      ...{ swarm: 'orchard', member: 'r1', version: reportedVersion, arch: archOf() },
      ...{ lastSerial: 0, nowMs: Date.now(), isClockSet: true },
    });
    expect(taken).toMatchObject({ order: { value: { release: id, downgrade: false } }, files: 2 });
  });
});
