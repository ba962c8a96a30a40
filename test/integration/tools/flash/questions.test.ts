import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { flashSwarm } from '../../../../tools/flash/flash-swarm.ts';
import type { ShellRun } from '../../../../tools/flash/run/context.ts';
import { openSshShell } from '../../../../tools/flash/ssh/ssh-shell.ts';
import { selectedZones } from '../../../../tools/flash/swarm-file.ts';
import { planForBoards, saveLock } from '../../../../tools/members/plan.ts';
import { recordedSite } from '../../../support/recorded-site.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const ZONES = `hub: p1
zones:
  west: { robots: [{ id: r1, board: virtual }], pads: [{ id: p1, board: virtual }] }
  east: { robots: [{ ids: r2..3, board: virtual }], pads: [{ id: p2, board: virtual }] }
`;

/** A swarm that is about to move to its hub, and whose second zone has lost a line. */
async function siteWithRemoval() {
  const site = await recordedSite(scratch, ZONES);
  const options = { config: site.file, set: [], image: site.path('one'), waitMs: 60_000 };
  for (const zone of selectedZones(options)) saveLock(planForBoards(zone, []));
  site.edit('ids: r2..3', 'id: r2');
  const run: Omit<ShellRun, 'confirm'> = {
    options,
    reporter: { log() {}, warn() {}, onBytes() {} },
    signal: new AbortController().signal,
    rotateKey: async () => {},
    open: (id) =>
      openSshShell({
        address: `${id}@127.0.0.1`,
        program: site.client,
        isInteractive: false,
        askSecret: async () => '',
        onStderr() {},
      }),
  };
  return { site, flash: (confirm: ShellRun['confirm']) => flashSwarm({ ...run, confirm }, null) };
}

test('declining a removal in the last zone leaves all boards and files unchanged', async () => {
  const { site, flash } = await siteWithRemoval();
  const files = () =>
    ['swarm.yaml', 'members.lock'].map((name) => readFileSync(join(site.folder, name), 'utf8'));
  const before = files();
  await expect(flash(async () => 'no')).rejects.toMatchObject({ name: 'UserError' });
  expect(site.takeChanges()).toEqual([]);
  expect(files()).toEqual(before);
});

test('the move to a hub does not overwrite an edit made during a question', async () => {
  const { site, flash } = await siteWithRemoval();
  const flashing = flash(async () => {
    site.edit(/$/, '# edited\n');
    return 'yes';
  });
  await expect(flashing).rejects.toMatchObject({
    kind: 'refused',
    message: expect.stringContaining(site.file),
  });
  expect(readFileSync(site.file, 'utf8')).toContain('# edited');
});
