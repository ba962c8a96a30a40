/** Python's YAML parser, dash and shellcheck accept the first-boot files. */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { networkConfig, userData } from '../../../../../tools/flash/sd/cloud-init.ts';
import { firstBootScript } from '../../../../../tools/flash/sd/first-boot.ts';
import { firstRunScript } from '../../../../../tools/flash/sd/first-run.ts';
import { wifiOf } from '../../../../../tools/flash/sd/settings.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { fakeRequest, SSH_KEY } from '../../../../tools/flash/sd/fake-card.ts';
import { NASTY, ssids } from '../../../../tools/flash/sd/names.ts';

const scratch = scratchFolder();
const request = fakeRequest();

test('Python reads SSH keys with any comment from user-data', () => {
  const comments = ['"', "'; reboot #", '\\x41', ': {', 'Müller 🤖'];
  const sshKeys = comments.map((comment) => `${SSH_KEY} ${comment}`);
  const file = join(scratch, 'user-data');
  writeFileSync(file, userData({ ...request, settings: { ...request.settings, sshKeys } }));
  const program = 'import json,sys,yaml; print(json.dumps(yaml.safe_load(open(sys.argv[1]))))';
  const read = spawnSync('python3', ['-c', program, file], { encoding: 'utf8' });
  expect(JSON.parse(read.stdout).user.ssh_authorized_keys).toEqual(sshKeys);
});

test('Python reads any SSID from network-config', async () => {
  const names = [...NASTY, ...(await fc.sample(ssids, { numRuns: 100, seed: 7 }))];
  const files = names.map((ssid, index) => {
    const file = join(scratch, `network-${index}`);
    writeFileSync(file, networkConfig(wifiOf(ssid, 'correct horse', 'DE')));
    return file;
  });
  const program =
    'import json,sys,yaml; print(json.dumps([list(yaml.safe_load(open(f))["network"]["wifis"]["wlan0"]["access-points"]) for f in sys.argv[1:]]))';
  const read = spawnSync('python3', ['-c', program, ...files], { encoding: 'utf8' });
  expect(read.stderr).toBe('');
  expect(JSON.parse(read.stdout)).toEqual(names.map((name) => [name]));
});

describe('the scripts', () => {
  const scripts = {
    'firstrun.sh': firstRunScript(request),
    'first-boot.sh': firstBootScript(request),
  };

  test.each(Object.keys(scripts))('%s passes shellcheck and dash', (name) => {
    const file = join(scratch, name);
    writeFileSync(file, scripts[name as keyof typeof scripts]);
    expect(spawnSync('sh', ['-n', file], { encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
    expect(
      spawnSync('shellcheck', ['-s', 'sh', '-e', 'SC2317', file], { encoding: 'utf8' }),
    ).toMatchObject({
      status: 0,
      stdout: '',
    });
  });
});
