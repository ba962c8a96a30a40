/** What `roost board` decides and refuses before it creates a port. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { firmwareHex } from '../../../sim/emulators/board/mcu/firmware.ts';
import { boardSetupOf } from '../../../tools/board/action.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { normalize } from '../../support/messages.ts';
import { swarmText } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';

const CHECKOUT = join(import.meta.dirname, '../../..');
const scratch = scratchFolder();
const FILES = {
  'text.hex': 'mine',
  'empty.hex': ':00000001FF',
  'loader.hex': ':017D00000082\n:00000001FF\n',
  'swarm.yaml': swarmText({ key: '{ env: ROOST_KEY }' }),
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(scratch, name), text);

test.each([
  ['--pty uno --firmware missing.hex', 3],
  ['--pty uno --firmware text.hex', 3],
  ['--pty uno --boot-loader missing.hex', 3],
  ['--pty uno --boot-loader empty.hex', 3],
  ['--pty uno --boot-loader loader.hex', 3],
  ['--pty uno --board pad-pi', 3],
  ['--pty uno --board no-such', 3],
  ['--board pad-uno', 2],
  ['-c missing.yaml', 3],
  ['-c swarm.yaml', 3],
])('roost board %s is refused with exit code %i', async (line, expected) => {
  const { code, stdout, stderr } = await roostHere(['board', ...line.split(' ')], { cwd: scratch });
  expect(normalize(stderr, { boards: join(CHECKOUT, 'hardware/boards') })).toMatchSnapshot();
  expect([code, stdout]).toEqual([expected, '']);
});

const DEFAULTS = { config: '', set: [], pty: 'uno', speed: 1, battery: 60, driveMs: 1, seed: 1 };

test.each([
  ['robot-uno', 'roost', { robots: [], pads: ['pad'] }],
  ['robot-uno-ina219', 'roost', { robots: [], pads: ['pad'] }],
  ['pad-uno', 'roost', { robots: ['robot'], pads: [] }],
] as const)('%s gets the %s firmware and a simulated counterpart', (board, firmware, bodies) => {
  const members = [{ hex: firmwareHex(firmware), bootLoader: null }];
  expect(boardSetupOf({ ...DEFAULTS, board })).toMatchObject({ members, bodies });
});
