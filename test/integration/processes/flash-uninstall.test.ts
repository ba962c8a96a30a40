import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { recordedSite } from '../../support/recorded-site.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const SWARM = `zone: main
hub: p1
robots: [{ ids: r1..2, board: virtual }]
pads: [{ id: p1, board: virtual }]
`;

async function installedSite() {
  const site = await recordedSite(scratch, SWARM);
  const flash = (options: string) => site.roost(`flash ${options}`);
  expect(await flash('--all --image ../one')).toMatchObject({ code: 0 });
  const installed = () => ['r1', 'r2', 'p1'].filter((id) => existsSync(site.path(id, 'opt/roost')));
  return { ...site, flash, installed };
}

test('nothing is removed without consent, from the wrong board, or from a robot on a pad', async () => {
  const site = await installedSite();
  writeFileSync(site.path('r2/var/lib/roost/r2.pad'), Buffer.of(1));
  for (const [options, code] of [
    ['r1', 3],
    ['r1 --yes --dry-run', 0],
    ['r1 --yes --status', 2],
    ['r1 --yes --ota', 2],
    ['r1 --yes --ssh p1@127.0.0.1', 3],
    ['--all --yes --without r22', 3],
    ['r2 --yes', 3],
  ] as const)
    expect(await site.flash(`${options} --uninstall`), options).toMatchObject({ code });
  expect(site.installed()).toEqual(['r1', 'r2', 'p1']);
  await expect
    .poll(() => existsSync(site.path('r2/run/roost/health')), { timeout: 30_000 })
    .toBe(true);

  await site.flash('r2 --uninstall --yes --force');
  expect(site.installed()).toEqual(['r1', 'p1']);
});

test('a retired robot and then the whole swarm are uninstalled, and keep their state but no keys', async () => {
  const site = await installedSite();
  const state = site.path('r2/var/lib/roost/r2.pad');
  writeFileSync(state, Buffer.of(0));
  const keys = ['r2.keys', 'r2.keys.damaged-1'].map((name) => site.path('r2/var/lib/roost', name));
  for (const path of keys) writeFileSync(path, 'rotated');
  site.edit('ids: r1..2', 'id: r1');
  for (const verdict of ['uninstalled', 'unchanged']) {
    const { stdout } = await site.flash('r2 --uninstall --yes --json --ssh r2@127.0.0.1');
    expect(JSON.parse(stdout)).toMatchObject({ id: 'r2', verdict });
  }
  expect(await site.flash('--all --uninstall --yes')).toMatchObject({ code: 0 });
  expect(site.installed()).toEqual([]);
  expect(readdirSync(site.path('p1/etc'), { recursive: true }).join()).not.toContain('roost');
  expect([state, ...keys].filter(existsSync)).toEqual([state]);
});
