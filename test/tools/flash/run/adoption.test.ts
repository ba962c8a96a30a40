/** Which boards of a run get `guard: hub`. */

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/index.ts';
import { newKeyText, writeNewSecret } from '../../../../firmware/settings/key.ts';
import type { ShownState } from '../../../../tools/client/zone-states.ts';
import { etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { planAdoption } from '../../../../tools/flash/run/adoption.ts';
import { withLines } from '../../../firmware/config/complaint.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();

function swarmFile(): string {
  const file = join(folder, 'swarm.yaml');
  const pads = 'pads: [{ id: p1, guard: hub }, { id: p2, guard: hub }]';
  writeFileSync(file, withLines({ hub: 'hub: p1', ssh: 'ssh: pi@%id.local', pads }));
  return file;
}

const RELEASES = { bare: null, new: '0.7.0', hub: '0.7.0' };

/** `r1:new` means that r1 runs a release, and `hub` that it has the guard too. */
function described(text: string) {
  return (text.match(/\S+/g) ?? []).map((word) => {
    const [id, kind] = word.split(':') as [string, keyof typeof RELEASES];
    return { id, release: RELEASES[kind], hasHubGuard: kind === 'hub' };
  });
}

test.each([
  ['r1:bare r2:bare p1:bare', '', ''],
  ['p1:bare', '', ''],
  ['r1:new r2:new p1:new', '', ''],
  ['r1:new p1:new', '', 'p1'],
  ['r1:new p1:new', 'r2:new', 'p1'],
  ['r1:new', 'r2:new p1:new', ''],
  ['p1:new', 'r1:hub r2:new', 'p1'],
  ['p1:new', 'r1:hub r2:hub', ''],
  ['p1:bare', 'r1:new', 'p1'],
])('flashing "%s" beside "%s" leaves "%s" with the old guard', (boards, others, oldGuard) => {
  const states = described(others).map(({ id, release, hasHubGuard }): [string, ShownState] => {
    const pads = [{ pad: 'p1', ...(hasHubGuard && { needsController: true }) }];
    return [id, { leader: null, epoch: 0, software: { version: release! }, pads }];
  });
  const plan = planAdoption(loadSwarm(swarmFile()), described(boards), new Map(states));
  expect([plan.oldGuard.join(' '), plan.warning !== undefined]).toEqual([
    oldGuard,
    oldGuard !== '',
  ]);
});

test('a board’s swarm file keeps the pads on the hub under either guard', () => {
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  for (const hasOldGuard of [true, false]) {
    const config = swarmFile();
    const { files } = etcFilesOf({ config, set: [], id: 'p1', hasOldGuard });
    const text = files.find(({ path }) => path === 'swarm.yaml')!.content.toString();
    const { roster, hostedPads } = loadSwarm(config, { text });
    const guard = hasOldGuard ? 'controller' : 'hub';
    expect(roster.pads).toMatchObject([{ guard }, { guard }]);
    expect(hostedPads).toEqual([['p2', 'p1']]);
  }
});

test('a board’s swarm file names the guard in effect if the pad cannot have guard: hub', () => {
  const config = join(scratchFolder(), 'swarm.yaml');
  writeNewSecret(join(dirname(config), 'swarm.key'), newKeyText());
  const pads = 'pads: [{ id: p1, guard: hub, board: { plug: shelly, topic: barn } }]';
  writeFileSync(config, withLines({ pads }));
  const { files } = etcFilesOf({ config, set: [], id: 'r1' });
  const text = files.find(({ path }) => path === 'swarm.yaml')!.content.toString();
  expect(text).toContain('guard: controller');
});
