/**
 * The report that the first boot leaves on the card. What the script does, also after power cuts,
 * is tested in test/system/tools/flash/sd.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { firstBootScript } from '../../../../tools/flash/sd/first-boot.ts';
import { writeTree } from '../../../support/file-tree.ts';
import { normalize } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { fakeRequest } from './fake-card.ts';

const scratch = scratchFolder();
const request = fakeRequest();
const { release, content } = request.package;
const STATE = 'var/lib/roost-first-boot';
const PACKAGE = `boot/firmware/roost/${release}.deb`;
const GUARD = 'usr/lib/roost/release/guard/slots';

const guardFailing = (command: string) =>
  `#!/bin/sh\n[ "$1" != ${command} ] || { echo REASON >&2; exit 1; }\necho VERDICT\n`;

/** Runs one phase of the script with these files, and returns the lines that it reports. */
function report(phase: 'arm' | 'run', changed: Readonly<Record<string, string>>, dpkg = ':') {
  const root = writeTree(mkdtempSync(join(scratch, 'root-')), {
    script: firstBootScript({ ...request, settings: { ...request.settings, wifi: null } }),
    [PACKAGE]: content,
    [GUARD]: guardFailing('none'),
    [`${STATE}/etc.tar`]: request.etcTar,
    ...changed,
  });
  const fakes = `sync() { :; }; date() { :; }; systemctl() { :; }; dpkg() { ${dpkg}; }`;
  const { stdout } = spawnSync('sh', ['-c', `${fakes}; . "$0"`, join(root, 'script'), phase], {
    env: { PATH: process.env.PATH, ROOST_ROOT: root },
    encoding: 'utf8',
  });
  return normalize(stdout.trim().split('\n'), { release });
}

test("a successful setup reports the guard's verdict", () => {
  expect(report('run', {})).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: VERDICT",
      "roost: r3 is set up; its key was removed from the boot partition",
    ]
  `);
});

test('a failed installation is retried, and the tenth failure is final', () => {
  const dpkg = 'echo REASON; false';
  expect(report('run', {}, dpkg)).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: dpkg: REASON ",
      "roost: attempt 1 of 10 failed; retrying in 30 s or at the next boot",
    ]
  `);
  expect(report('run', { [`${STATE}/starts`]: '9' }, dpkg)).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: dpkg: REASON ",
      "roost: attempt 10 of 10 failed, so r3 is not set up and its key was removed; fix the error above and flash the card again",
    ]
  `);
});

test("a rejected configuration and a failed health check are reported with the guard's reason", () => {
  expect(report('run', { [GUARD]: guardFailing('deploy') })).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: cannot deploy the configuration: REASON ",
      "roost: attempt 1 of 10 failed; retrying in 30 s or at the next boot",
    ]
  `);
  expect(report('run', { [GUARD]: guardFailing('try') })).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: r3 failed its health check: REASON ",
      "roost: attempt 1 of 10 failed; retrying in 30 s or at the next boot",
    ]
  `);
});

test('a corrupted package or configuration is reported', () => {
  expect(report('run', { [PACKAGE]: 'corrupted' })).toMatchInlineSnapshot(`
    [
      "roost: setting up this board as r3 with release <release>",
      "roost: the firmware package on this card is corrupted; flash the card again",
      "roost: attempt 1 of 10 failed; retrying in 30 s or at the next boot",
    ]
  `);
  expect(report('arm', { [`${STATE}/etc.tar`]: 'corrupted' })).toMatchInlineSnapshot(`
    [
      "roost: the configuration of r3 on this card is corrupted; flash the card again",
      "roost: cannot copy the configuration of r3 from the boot partition; check whether the root partition is full or read-only",
    ]
  `);
});
