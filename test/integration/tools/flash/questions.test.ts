import {
  appendFileSync,
  chmodSync,
  globSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveLock } from '../../../../firmware/member/index.ts';
import type { ShellRun } from '../../../../tools/flash/context.ts';
import { flashSwarm } from '../../../../tools/flash/flash-swarm.ts';
import { planForBoards } from '../../../../tools/members/plan.ts';
import { openSshShell } from '../../../../tools/shell/ssh/ssh-shell.ts';
import { selectedZones } from '../../../../tools/swarm-file/swarm-file.ts';
import { recordedSite } from '../../../support/recorded-site.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const ZONES = `hub: p1
zones:
  west: { robots: [{ id: r1, board: virtual }], pads: [{ id: p1, board: virtual }] }
  east: { robots: [{ ids: r2..3, board: virtual }], pads: [{ id: p2, board: virtual }] }
`;

async function siteOf(swarm: string) {
  const site = await recordedSite(scratch, swarm);
  const options = { config: site.file, set: [], image: site.path('one'), waitMs: 60_000 };
  const warnings: string[] = [];
  const run: Omit<ShellRun, 'confirm'> = {
    options,
    reporter: {
      log() {},
      detail() {},
      done() {},
      warn: (text) => void warnings.push(text),
      onBytes() {},
    },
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
  const flash = (confirm: ShellRun['confirm'], more: Partial<ShellRun['options']> = {}) =>
    flashSwarm({ ...run, options: { ...options, ...more }, confirm }, null);
  return { site, flash, warnings };
}

/** A swarm that is about to move to its hub, and whose second zone has lost a line. */
async function siteWithRemoval() {
  const { site, flash } = await siteOf(ZONES);
  for (const zone of selectedZones({ config: site.file, set: [] }))
    saveLock(planForBoards(zone, []));
  site.edit('ids: r2..3', 'id: r2');
  return { site, flash };
}

async function installedSite() {
  const { site, flash } = await siteOf(ZONES.replace(/ +east.*/, ''));
  await flash(async () => false);
  site.takeChanges();
  return { site, flash };
}

test('declining a removal in the last zone leaves all boards and files unchanged', async () => {
  const { site, flash } = await siteWithRemoval();
  const files = () =>
    ['swarm.yaml', 'members.lock'].map((name) => readFileSync(join(site.folder, name), 'utf8'));
  const before = files();
  await expect(flash(async () => false)).rejects.toMatchObject({ name: 'UserError' });
  expect(site.takeChanges()).toEqual([]);
  expect(files()).toEqual(before);
});

test('the move to a hub does not overwrite an edit made during a question', async () => {
  const { site, flash } = await siteWithRemoval();
  const flashing = flash(async () => {
    site.edit(/$/, '# edited\n');
    return true;
  });
  await expect(flashing).rejects.toMatchObject({
    kind: 'refused',
    message: expect.stringContaining(site.file),
  });
  expect(readFileSync(site.file, 'utf8')).toContain('# edited');
});

test("another broker in telemetry is replaced only with the owner's consent", async () => {
  const { site, flash } = await installedSite();
  const url = `mqtt://127.0.0.1:${site.port}`;
  site.edit(/^telemetry: .*/m, `telemetry: { mqtt: "${url}" }`);
  await expect(flash(async ({ statement }) => !statement.includes(url))).rejects.toMatchObject({
    name: 'UserError',
  });
  expect(readFileSync(site.file, 'utf8')).toContain(url);
  expect(site.takeChanges()).toEqual([]);
});

test.each(['roost-broker/mosquitto.conf', 'systemd/system/roost-broker.service'])(
  'an edit of %s on the hub is replaced after a question, and backed up',
  async (name) => {
    const { site, flash } = await installedSite();
    const isEdited = (path: string) => readFileSync(path, 'utf8').includes('# mine');
    const file = site.path('p1/etc', name);
    appendFileSync(file, '# mine\n');
    await expect(flash(async () => false)).rejects.toMatchObject({ name: 'UserError' });
    expect(isEdited(file)).toBe(true);
    await flash(async () => true);
    await flash(async () => false);
    expect(isEdited(file)).toBe(false);
    expect(globSync(site.path('p1/var/backups/roost-broker/*/*')).filter(isEdited)).toHaveLength(1);
  },
);

test("the broker's files are in conf.d, unless that is private", async () => {
  const { site, flash } = await installedSite();
  const folder = () => realpathSync(site.path('p1/etc/roost-broker'));
  expect(folder()).toContain('/etc/mosquitto/conf.d/');
  chmodSync(site.path('p1/etc/mosquitto/conf.d'), 0o700);
  site.edit('id: r1', 'ids: r1..2');
  await flash(async () => true);
  expect(folder()).not.toContain('/etc/mosquitto/');
});

test('a bare board without Python is refused, but a dry run only warns', async () => {
  const { site, flash, warnings } = await siteOf(
    'zone: west\nrobots: [{ id: r1, board: { program: [python3, ./drive.py] } }]\npads: [{ id: p1, board: virtual }]',
  );
  writeFileSync(join(site.folder, 'drive.py'), '');
  // The board shares this machine's programs, so a stub gives the answer of a board without Python.
  writeFileSync(site.path('bin/python3'), '#!/bin/sh\n[ "$1" != -V ] || echo no-python\n', {
    mode: 0o755,
  });
  await flash(async () => false, { dryRun: true });
  expect(warnings).toContainEqual(expect.stringContaining('requires python3'));
  await expect(flash(async () => false)).rejects.toThrow('requires python3');
  expect(site.takeChanges()).toEqual([]);
});

test('with --set hub=, all zones are flashed, and a later robot gets its password', async () => {
  const { site, flash } = await siteOf(ZONES.replace('hub: p1', '').replace('r2..3', 'r2..2'));
  const flashAll = () => flash(async () => true, { set: ['hub=p1'] });
  await flashAll();
  // The file must stay valid without the option.
  expect(selectedZones({ config: site.file, set: [] })).toHaveLength(2);
  site.edit('r2..2', 'r2..3');
  const { reports } = await flashAll();
  expect(reports.map(({ id }) => id).sort()).toEqual(['p1', 'p2', 'r1', 'r2', 'r3']);
});
