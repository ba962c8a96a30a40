// Pins what `roost flash` prints, which commands change each board, and which local files change.

import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newKeyText } from '../../../firmware/settings/key.ts';
import { recordedSite } from '../../support/recorded-site.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const R2 = ', { id: r2, board: virtual }';
const MEMBERS = `zone: main
robots: [{ id: r1, board: virtual }${R2}]
pads: [{ id: p1, board: virtual }]
`;
const ZONES = `hub: p1
zones:
  east: { robots: [{ id: r2, board: virtual }], pads: [{ id: p2, board: virtual }] }
  west: { robots: [{ id: r1, board: virtual }], pads: [{ id: p1, board: virtual }] }
`;

function contents(folder: string): Map<string, string> {
  return new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(folder, path)).isFile())
      .sort()
      .map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
  );
}

/** Leaves out what depends on the machine or on timing, such as the guard's progress. */
function stable(text: string): string {
  return text
    .replace(/^(roost: {3}[a-zA-Z].*|.*[█▀▄].*| *)\n/gm, '')
    .replace(/ed25519:[^"]+/g, 'KEY')
    .replace(/\b[0-9a-f]{12,}\b/g, 'HASH')
    .replace(/\b(amd64|arm64)\b/g, 'ARCH')
    .replace(/\b[\d.]+ (s|[kM]?B)\b/g, 'N $1')
    .replace(/(all|of) \d+ files?/g, '$1 N files')
    .replace(/("(?:pid|bytesSent|filesSent)":"?)[1-9]\d*/g, '$1N')
    .replace(/(warning: .* members): .*/g, '$1')
    .replace(/\(state \w+, /g, '(')
    .replace(/roost-guard-\w+/g, 'GUARD');
}

async function transcript(swarm: string) {
  const site = await recordedSite(scratch, swarm);
  const runs: string[] = [];
  async function flash(options: string, image = 'one'): Promise<void> {
    const before = contents(site.folder);
    const line = `flash ${options} --image ../${image}`;
    const { code, stdout, stderr } = await site.roost(line);
    const written = [...contents(site.folder)].filter(([path, text]) => before.get(path) !== text);
    const lines = [
      `$ roost ${line}`,
      stderr + stdout,
      ...site.takeChanges().map((change) => `> ${change}`),
      `exit ${code}; wrote ${written.map(([path]) => path).join(', ') || 'nothing'}\n`,
    ];
    runs.push(
      stable(lines.join('\n').replace(new RegExp(`(?<=1:|hub:|port )${site.port}`, 'g'), 'PORT')),
    );
  }
  return {
    ...site,
    flash,
    async flashWith(fault: `${string}/${'offline' | 'full' | 'firewall'}`, options: string) {
      writeFileSync(site.path(fault), '');
      await flash(options);
      rmSync(site.path(fault));
    },
    matches: (name: string) =>
      expect(runs.join('\n')).toMatchFileSnapshot(`__snapshots__/flash-${name}.txt`),
  };
}

test('one board is installed, updated, rolled back and replaced', async () => {
  const site = await transcript(MEMBERS.replace('virtual', '{ program: [python3, ./drive.py] }'));
  writeFileSync(join(site.folder, 'drive.py'), 'pass\n');
  await site.flash('r1 --dry-run');
  await site.flashWith('r1/full', 'r1 --json');
  await site.flash('r1 --json');
  await site.flash('r1 --without r9');
  writeFileSync(join(site.folder, 'drive.py'), 'print()\n');
  await site.flash('r1 --dry-run --json');
  await site.flash('r1');
  await site.flash('r1 --monitor', 'two');
  await site.flash('r1 --rollback --json');
  await site.flash('r1 --status');
  await site.flash('r2 --ssh r1@127.0.0.1');
  await site.flash('r2 --ssh r1@127.0.0.1 --force');
  await site.matches('one-board');
});

test('all boards are installed, updated and given a new key', async () => {
  const site = await transcript(MEMBERS);
  await site.flash('--all --dry-run');
  await site.flashWith('r2/offline', '--all --json');
  await site.flashWith('p1/full', '--all --json');
  await site.flash('--all --json');
  await site.flash('--all --json', 'bad');
  writeFileSync(join(site.folder, 'swarm.key'), newKeyText());
  await site.flash('--all --without r2');
  site.edit(R2, '');
  await site.flash('--all');
  await site.flash('--all --yes');
  rmSync(join(site.folder, 'members.lock'));
  await site.flash('--all --dry-run');
  await site.flash('--all --yes');
  await site.matches('all-boards');
});

test('a swarm moves to a hub, gains a robot, and moves to another hub', async () => {
  const site = await transcript(MEMBERS.replace(R2, ''));
  await site.flash('--all');
  site.edit(/$/, 'hub: p1\n');
  await site.flash('--all --dry-run');
  await site.flashWith('r1/firewall', '--all');
  await site.flash('--all');
  await site.flash('p1 --no-monitor --json');
  site.edit('virtual }', `virtual }${R2}`);
  await site.flash('r2');
  await site.flash('--all --without p1 --json');
  site.edit('hub: p1', 'hub: r2');
  await site.flash('--all');
  site.edit('hub: r2', 'hub: p1');
  site.edit(R2, '');
  await site.flash('--all --yes --json');
  await site.matches('hub');
});

test("two zones share a hub, and the hub's zone comes first", async () => {
  const site = await transcript(ZONES);
  await site.flash('--all --dry-run');
  await site.flashWith('p2/full', '--all --json');
  await site.flashWith('p2/offline', '--all --json');
  await site.flash('--all');
  await site.flash('--all --set zone=east --json', 'two');
  await site.flash('--all --without r1 --json', 'bad');
  await site.matches('zones');
});
