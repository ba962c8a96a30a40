/** What `roost flash --arduino` refuses before it opens the port, and its progress messages. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { portInUseError, stateAfter, stepText } from '../../../tools/flash/arduino.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { normalize } from '../../support/messages.ts';
import { writeSwarm } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
writeFileSync(join(scratch, 'radio'), '');
writeSwarm(scratch, {
  radio: `{ serial: { driver: transparent, module: hc12, path: ${scratch}/radio } }`,
  robots: `[{ id: r1, board: virtual }, { id: r2, board: { johnny-five: firmata, port: ${scratch}/uno } }]`,
});

const flash = (line: string) =>
  roostHere(['flash', '--arduino', ...line.split(' ')], { cwd: scratch });

test.each([
  ['uno --rollback', 2],
  ['uno --all', 2],
  ['uno --firmware blink', 2],
  ['uno --firmware missing.hex', 3],
  ['radio r1', 3],
  ['uno r1', 3],
  ['uno r9', 3],
])('--arduino %s is refused with exit code %i', async (line, expected) => {
  const { code, stdout, stderr } = await flash(line);
  expect(normalize(stderr)).toMatchSnapshot();
  expect([code, stdout]).toEqual([expected, '']);
});

test('the error for a busy port names the process that has it open', () => {
  const error = portInUseError('/dev/ttyACM0', { pid: 7, command: 'minicom' });
  expect(error.message).toMatchSnapshot();
});

test('each step has a progress line, and a description of the board after an interruption', () => {
  const steps = ['look', 'reach', 'compare', 'write', 'verify', 'ask'] as const;
  expect(steps.map((step) => [stepText(step, 'FIRMWARE'), stateAfter(step)])).toMatchSnapshot();
});
