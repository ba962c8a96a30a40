/**
 * Programs written against a release work with this version, which continues from the state that
 * the release left when its power was cut with r1 on the pad.
 */

import { chmodSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { RELEASES } from '../../released/releases.ts';
import { startUserSwarm, type UserSwarmKind } from '../../released/user-swarms.ts';
import { scratchFolder } from '../../support/scratch.ts';

const CHECKOUT = join(import.meta.dirname, '../../..');
const scratch = scratchFolder();
const releases = RELEASES.filter(({ has }) => has('lines'));

/** Runs until the programs have observed everything that they observed under the release. */
async function resume(release: (typeof RELEASES)[number], kind: UserSwarmKind) {
  const home = join(scratch, `${release.name}-${kind}`);
  cpSync(join(release.folder, kind), home, { recursive: true });
  chmodSync(join(home, 'swarm.key'), 0o600);
  const swarm = await startUserSwarm(kind, CHECKOUT, home);
  onTestFinished(async () => void (await swarm.stop('SIGKILL')));
  onTestFailed(() => console.error(swarm.log()));
  const recorded = release
    .text(`${kind}/observed.txt`)
    .trimEnd()
    .split('\n')
    // The option `id` has no effect, because Roost runs the member.
    .filter((line) => line !== 'unknown id rejects true');
  const missing = () => {
    const observed = new Set(swarm.observed());
    return recorded.filter((line) => !observed.has(line));
  };
  await expect.poll(missing, { timeout: 120_000 }).toEqual([]);
  expect(new Set(await swarm.stop('SIGTERM'))).toEqual(new Set([0]));
  const files = readdirSync(join(home, 'state'));
  expect(files.filter((name) => /\.(damaged|aside)-/.test(name))).toEqual([]);
  return swarm.observed();
}

test.each(releases)(
  'the program protocol and the pad files of $name still work',
  async (release) => {
    const observed = await resume(release, 'lines');
    const firstMove = (id: string) =>
      observed.find((line) => line === `${id} leave` || line === `${id} approach`);
    expect([firstMove('r1'), firstMove('r2')]).toEqual(['r1 leave', 'r2 approach']);
  },
);

test.each(releases)('the library and the pad files of $name still work', async (release) => {
  const observed = await resume(release, 'library');
  const firstMove = (id: string) => observed.find((line) => line.startsWith(`${id} `));
  expect([firstMove('r1'), firstMove('r2')]).toEqual(['r1 getClear', 'r2 docked p1']);
  for (const id of ['r1', 'r2', 'p1'])
    expect(readFileSync(join(scratch, `${release.name}-library/${id}.ended`), 'utf8')).toBe(
      'closed',
    );
});
