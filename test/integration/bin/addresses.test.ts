/** Commands take the boards' addresses from the swarm file. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addressOf } from '../../../tools/shell/ssh/known-address.ts';
import { addressedSwarm } from '../../support/addressed-swarm.ts';
import { advisedCommands, argumentsOf } from '../../support/advice.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { fakeCard, SSH_KEY } from '../../tools/flash/sd/fake-card.ts';

const scratch = scratchFolder();
const member = (id: string, ssh?: string) => ({ id, board: 'virtual', ssh });
const robots = [member('r1'), member('r2', 'ssh://me@rover:2222')];
const ADDRESSES = { ssh: 'pi@%id.local', robots };
const ZONES = {
  ssh: 'pi@%id.local',
  zone: undefined,
  robots: undefined,
  pads: undefined,
  zones: {
    east: { robots, pads: [member('p1')] },
    west: { robots: [member('r5')], pads: [member('p2', 'me@dock')] },
  },
};

test.each([
  ['flash --all', 'pi@r1.local'],
  ['flash --all --dry-run --without r1', 'ssh://me@rover:2222'],
  ['flash p1 --status', 'pi@p1.local'],
  ['flash r1 --rollback', 'pi@r1.local'],
  ['flash r2 --ssh you@%id', 'you@r2'],
  ['join r2', 'ssh://me@rover:2222'],
  ['join r2 --ssh you@%id', 'you@r2'],
  ['join r1 --qr', ''],
  ['join r1 --out r1.key', ''],
  ['doctor --report r.tgz --as r1', 'pi@r1.local'],
  ['doctor --report r.tgz --as r1 --here', ''],
])('roost %s connects to "%s"', async (command, address) => {
  const { roost } = await addressedSwarm(scratch, ADDRESSES);
  const { reached, stderr } = await roost(...command.split(' '));
  expect(reached, stderr).toBe(address);
  expect(stderr).not.toContain('unknown option');
});

test('a report on a board stays local', async () => {
  const { roost, file, folder } = await addressedSwarm(scratch, ADDRESSES);
  cpSync(file, join(folder, 'root/etc/roost/swarm.yaml'));
  expect(await roost('doctor', '--report', 'r.tgz', '--as', 'r1')).toMatchObject({
    code: 0,
    reached: '',
  });
});

test.each([
  ['no address', {}, 2, 'add the line "ssh: pi@%id.local"'],
  ['a missing address', { robots: [member('r1', 'a@b'), member('r2')] }, 2, 'address for r2'],
  ['a shared address', { ssh: 'a@%id', pads: [member('p1', 'a@r2')] }, 3, 'r2 and p1'],
])('flash --all reports %s before it connects', async (_, settings, code, text) => {
  const { roost } = await addressedSwarm(scratch, settings);
  const stderr = expect.stringContaining(text);
  expect(await roost('flash', '--all')).toMatchObject({ code, reached: '', stderr });
});

test('a member outside the selected zone has its address', async () => {
  const { file } = await addressedSwarm(scratch, ZONES);
  expect(addressOf({ config: file, set: ['zone=east'] }, 'p2')).toBe('me@dock');
});

test("member add with a hub advises one flash, and does not copy a member's address", async () => {
  const { roost, file } = await addressedSwarm(scratch, { ...ZONES, hub: 'p1' });
  const { stdout, stderr } = await roost('member', 'add', 'r3', '--like', 'r2');
  expect(advisedCommands(stdout), stderr).toEqual(['roost flash --all --set zone=east']);
  expect(addressOf({ config: file }, 'r3')).toBe('pi@r3.local');
});

test.each([
  [{}, 'roost-admin@r1.local', 'r1'],
  [{ ssh: 'anna@farm-%id.local' }, 'anna@farm-r1.local', 'farm-r1'],
  [{ robots: [member('r1', 'anna@192.0.2.1')] }, 'anna@192.0.2.1', 'r1'],
])('a card for %j is reached at %s', async (settings, address, host) => {
  const { roost, folder, file } = await addressedSwarm(scratch, settings);
  writeFileSync(join(folder, 'my farm.yaml'), readFileSync(file));
  writeFileSync(file, 'not the swarm file');
  writeFileSync(join(folder, 'id.pub'), SSH_KEY);
  makeRelease(join(folder, 'release'), { arch: 'arm64' });
  const card = fakeCard(join(folder, 'my card'), 'trixie');
  const flash = ['flash', 'r1', '-c', 'my farm.yaml'];
  const write = [...flash, '--sd', card, '--ssh-key', 'id.pub', '--image', 'release'];
  const planned = JSON.parse((await roost(...write, '--dry-run', '--json')).stdout);
  expect(planned).toMatchObject({ host, user: address.split('@')[0] });
  const [overSsh, onCard] = advisedCommands((await roost(...write)).stdout).map(argumentsOf);
  expect(await roost(...overSsh!)).toMatchObject({ reached: address });
  expect(await roost(...onCard!)).toMatchObject({ code: 0 });
  expect(await roost(...flash)).toMatchObject({ reached: address });
  const withHub = await roost(...write, '--set', 'hub=p1');
  expect(advisedCommands(withHub.stdout)[0], withHub.stderr).toMatch(/^roost flash --all -c/);
});
