/** The messages around the QR code of `roost join`. */

import { expect, onTestFinished, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test('join warns that its QR code holds a key, and refuses a narrow terminal', async () => {
  await roostHere(['init', '--swarm', 'orchard'], { cwd });
  await roostHere(['keygen', '--master'], { cwd });
  const { isTTY, columns } = process.stdout;
  onTestFinished(() => void Object.assign(process.stdout, { isTTY, columns }));
  const joinOn = (width: number) => {
    Object.assign(process.stdout, { isTTY: true, columns: width });
    return roostHere(['join', 'r1'], { cwd });
  };
  expect((await joinOn(100)).stderr).toMatchInlineSnapshot(`
    "This QR code contains the key of r1. Anyone who sees or photographs it can impersonate any member.
    On the robot or pad, run this command and scan the code: roost join --accept
    Afterward, clear the terminal and its scrollback: clear
    "
  `);
  expect((await joinOn(40)).stderr).toMatchInlineSnapshot(`
    "roost: the QR code needs 53 columns, but the terminal has 40; widen the terminal, or use --out
    "
  `);
});
