/** A swarm file that is a link: 0.1.0 kept the state beside the link, and 0.2.0 beside its target. */

import {
  mkdirSync,
  mkdtempSync,
  realpathSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { freshDurable } from '../../../src/protocol/index.ts';
import { encodeDurable } from '../../../src/runtime/durable-file.ts';
import { writeSetup } from '../../released/setups.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = realpathSync(scratchFolder());

function site() {
  const root = mkdtempSync(join(folder, 'site-'));
  const file = writeSetup(root, { isLinked: true, settings: { key: '{ file: @ROOT/swarm.key }' } });
  return {
    root,
    save(name: string, { disk = 7, boot = 1, atS = 1000 } = {}) {
      const path = join(root, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, encodeDurable(nodeCrypto, { ...freshDurable(disk), boot }));
      utimesSync(path, atS, atS);
    },
    load(member?: string) {
      const { state, warnings = [] } = loadSwarm(file, { member, env: {} });
      return {
        state: relative(root, state),
        warnings: warnings.map((text) => text.replaceAll(`${root}/`, '')),
      };
    },
  };
}

test('each member on a machine continues from its own state', () => {
  const { save, load } = site();
  save('state/r1.state');
  save('repo/state/r2.state');
  expect(load('r1')).toEqual({ state: 'state', warnings: [] });
  expect(load('r2')).toEqual({ state: 'repo/state', warnings: [] });
});

test.each(['r2.state', 'main/r1.state', 'robot.places', 'monitor-history.sqlite'])(
  'the folder that has %s is used when there is no other',
  (name) => {
    const { save, load } = site();
    save(`state/${name}`);
    save('repo/state/logs/r1.log', { atS: 2000 });
    expect([load('r1').state, load().state]).toEqual(['state', 'state']);
  },
);

test.each([
  ['state', 'repo/state'],
  ['repo/state', 'state'],
])('with two unrelated states, %s is used if it was saved later than %s', (newer, older) => {
  const { save, load } = site();
  save(`${newer}/r1.state`, { disk: 1, boot: 2, atS: 2000 });
  save(`${older}/r1.state`, { disk: 2, boot: 50, atS: 1000 });
  const { state, warnings } = load('r1');
  expect(state).toBe(newer);
  expect(warnings).toMatchSnapshot();
});

test.each([
  ['state', 'repo/state'],
  ['repo/state', 'state'],
])('with two copies of one state, %s is used if it has more starts than %s', (newer, older) => {
  const { save, load } = site();
  save(`${newer}/r1.state`, { boot: 9, atS: 1000 });
  save(`${older}/r1.state`, { boot: 8, atS: 2000 });
  expect(load('r1')).toEqual({ state: newer, warnings: [expect.stringContaining(older)] });
});

test('a link from one state folder to the other is no conflict', () => {
  const { root, save, load } = site();
  save('state/r1.state');
  symlinkSync('../state', join(root, 'repo/state'));
  expect(load('r1').warnings).toEqual([]);
});
