// What an edit of the swarm file means for a board that runs the previous version.

import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newKeyText, writeNewSecret } from '../../../../firmware/settings/key.ts';
import { boardChanges, planLines } from '../../../../tools/flash/board/board-plan.ts';
import { parseFacts } from '../../../../tools/flash/board/facts.ts';
import { type Etc, etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { networkOf, separations } from '../../../../tools/flash/etc/network.ts';
import { programVersion } from '../../../../tools/flash/program/program-files.ts';
import { writeProgramSwarm } from '../../../support/folder-flash.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { SEED } from '../../../support/seed.ts';

const scratch = scratchFolder();
const config = writeProgramSwarm(scratch, 'virtual');
writeNewSecret(join(scratch, 'new.key'), newKeyText());
const etcWith = (...set: string[]): Etc => etcFilesOf({ config, set, id: 'r1' });
const installed = etcWith();
const HEALTHY = 'pid=7 radio=joined store=ok body=ok';
const CURRENT = `${HEALTHY} settings=${installed.digest}`;

async function changesOf(etc: Etc, health = CURRENT, release = 'one'): Promise<string[]> {
  const network = ({ files }: Etc) =>
    networkOf('r1', async (path) => files.find((file) => file.path === path)!.content.toString());
  const facts = `current=1 current_release=one id=r1 configuration=${installed.digest} fixed=${installed.fixedDigest} ${health.replaceAll(/\w+=/g, 'health_$&')}`;
  const moves = separations(await network(installed), await network(etc));
  const wanted = { ...etc, program: { version: programVersion(etc.program.files) } };
  return boardChanges(parseFacts(facts.replaceAll(' ', '\n')), wanted, release, moves);
}

test.each([
  ['charging.chargeTo=80', 'settings'],
  ['robots.r2.charging.emptyAt=5', 'settings'],
  ['charging.schedule=[{ from: "01:00", to: "02:00", chargeTo: 100 }]', 'settings'],
  ['pads.p1.name=Door', 'settings'],
  ['charging.approachMs=90000', 'configuration'],
  ['robots.r1.pads=[p1]', 'configuration'],
  ['radio.mqtt=mqtt://user:secret@hub:1883', 'configuration'],
  ['radio=[{ mqtt: "mqtt://new" }, { mqtt: "mqtt://hub" }]', 'configuration'],
  ['radio.mqtt=mqtt://new', 'link'],
  ['radio.mqtt=mqtt://hub:1884', 'link'],
  ['radio={ udp: "%id.local:7440" }', 'link'],
  ['key.file=./new.key', 'key'],
])('%s changes the %s', async (setting, change) => {
  expect(await changesOf(etcWith(setting))).toEqual([change]);
});

test.each([
  [CURRENT, []],
  ['', ['start']],
  [`${CURRENT} body=lost`, ['restart']],
  [`${HEALTHY} settings=mqtt`, ['settings']],
])('without an edit, the health "%s" requires %j', async (health, changes) => {
  expect(await changesOf(installed, health)).toEqual(changes);
});

test('a level needs a restart with a new release, or if the member cannot reload', async () => {
  const etc = etcWith('charging.chargeTo=80');
  expect(await changesOf(etc, CURRENT, 'two')).toEqual(['release', 'configuration']);
  expect(await changesOf(etc, HEALTHY)).toEqual(['configuration']);
});

test('a damaged configuration on a board has no known key', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json()), async (text) => {
      const network = await networkOf('r1', async () => `key: { file: k }\nradio: ${text}`);
      expect(network?.namespace ?? null).toBeNull();
    }),
    { seed: SEED },
  );
});

test('the plan groups boards with the same changes', () => {
  expect(
    planLines(
      new Map([
        ['r1', []],
        ['r2', ['key', 'start']],
        ['p1', []],
      ]),
    ),
  ).toEqual(['r1, p1: up to date', 'r2: install the new key, start (it is stopped)']);
});

test('simulated robots among real ones cause a warning', () => {
  const { warnings } = etcWith('robots.r2.board={ program: [python3] }');
  expect(warnings.join()).toContain('r1 is simulated');
  expect(installed.warnings.join()).not.toContain('simulated');
});
