/** The messages of `roost flash --all` and `--ota` that need no board. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outcomeText, outdatedText } from '../../../tools/flash/ota.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

test('--all refuses an address without %id, --status and a member ID', async () => {
  const errors: string[] = [];
  for (const args of [['pi@robot'], ['pi@%id', '--status'], ['pi@%id', 'r1']]) {
    const { code, stderr } = await roostHere(['flash', '--all', '--ssh', ...args], {
      cwd: scratch,
    });
    expect(code).toBe(2);
    errors.push(stderr.trim().replace(/\S*roost flash/, 'roost flash'));
  }
  expect(errors).toMatchInlineSnapshot(`
    [
      "roost: --all requires %id in the SSH address, but got pi@robot; use, for example, --ssh pi@%id.local",
      "roost: --status cannot be used with --all; use roost flash ID --status --ssh 'pi@%id'",
      "roost: --all cannot be used with a member ID; remove either r1 or --all",
    ]
  `);
});

test('--ota refuses a release key that the swarm file does not name', async () => {
  const mqtt = await absentBroker();
  const { roost } = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt } });
  const { stdout } = await roost('keygen', '--release', join(scratch, 'release.key'));
  await roost('keygen', '--release', 'other.key');
  const setting = stdout.split('\n')[0]!.replace(': ', '=');
  const { code, stderr } = await roost(
    'flash',
    'r1',
    '--ota',
    '--release-key',
    'other.key',
    '--set',
    setting,
  );
  expect(code).toBe(3);
  expect(stderr).toMatchInlineSnapshot(`
    "roost: other.key does not match update.publicKey in swarm.yaml; specify the matching key with --release-key
    "
  `);
});

test('--ota reports each outcome, and warns of an outdated configuration', () => {
  const verdicts = ['good', 'unchanged', 'planned'] as const;
  expect(verdicts.map((verdict) => outcomeText('r1', verdict, 'RELEASE'))).toMatchInlineSnapshot(`
    [
      "r1 passed its health check and is running RELEASE",
      "r1 is already running RELEASE",
      "would update r1 to RELEASE, sending only the files that the board does not have",
    ]
  `);
  expect(outdatedText('r1', 'unchanged', 'RELEASE')).toMatchInlineSnapshot(
    `"r1 is running RELEASE, but its configuration differs from yours. Of the swarm file, only levels, schedules and names can be updated over MQTT; flash the board over SSH or with an SD card"`,
  );
});
