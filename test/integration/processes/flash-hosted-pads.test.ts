/** Adding, removing and moving pads that run on another pad's board, with real members. */

import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeRelease } from '../../support/fake-release.ts';
import { memberSite } from '../../support/member-site.ts';
import { recordedSite } from '../../support/recorded-site.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const P1 = 'id: p1';
const onHub = (id: string): string => `id: ${id}, ssh: p1@127.0.0.1`;

type Site = Awaited<ReturnType<typeof memberSite>>;

async function succeeds(outcome: ReturnType<Site['roost']>): Promise<string> {
  const { code, stdout, stderr } = await outcome;
  expect(code, stderr).toBe(0);
  return stdout + stderr;
}

function inUse(site: Site, ...pads: string[]): Promise<void> {
  const charging = () => ['r1', 'r2'].filter((id) => site.state(id).phase === 'charging');
  return site.wait(
    `robots charge at ${pads}`,
    () =>
      pads.every((id) => site.state(id).phase === 'leased') && charging().length === pads.length,
  );
}

test('one line and one flash add a dock, and the hub can roll back', async () => {
  const site = await memberSite(scratch);
  site.describe([P1]);
  await succeeds(site.flash('--all'));
  await inUse(site, 'p1');

  site.describe([P1, onHub('p2')]);
  await succeeds(site.flash('--all'));
  await inUse(site, 'p1', 'p2');
  expect(await succeeds(site.flash('p2 --status'))).toContain('pad p1, p2');
  expect(JSON.parse((await site.flash('p2 --json')).stdout)).toMatchObject({
    id: 'p1',
    verdict: 'unchanged',
  });
  for (const options of ['p2 --uninstall --yes', '--all --without p2', 'p2 --sd .'])
    expect(await site.flash(options), options).toMatchObject({ code: 2 });
  // Each pad has its own key, which a rotation needs.
  await succeeds(site.roost('rotate'));

  const { boot } = site.state('p1');
  await succeeds(site.flash('p1 --rollback'));
  await site.wait('the hub reports again', () => site.state('p1').boot !== boot);
  await site.wait('the hub has given up p2', () => site.isOnline('p1') && !site.isOnline('p2'));
  // The robot on p2 stays there, because its charge continues without the hub.
  const occupant = () => site.state('p1').pads?.[0]?.lease ?? '';
  const isInUse = () => occupant() !== '' && site.state(occupant()).phase === 'charging';
  await site.wait('a robot charges at p1', isInUse);
  const admissions = () => site.read('p1.log').match(/admitted r\d to pad p1/g)!.length;
  const before = admissions();
  await succeeds(site.roost('release p1'));
  await site.wait('p1 admits again', () => admissions() > before && isInUse());
}, 600_000);

test('deleting a line removes a dock with a robot on it, and the last one can return', async () => {
  const site = await memberSite(scratch);
  site.describe([P1, onHub('p2'), onHub('p3')]);
  await succeeds(site.flash('--all'));
  await succeeds(site.roost('hold p1'));
  await inUse(site, 'p2', 'p3');

  site.describe([P1, onHub('p3')]);
  expect(await succeeds(site.flash('--all --yes'))).toContain('done: remove p2');
  await inUse(site, 'p3');
  const away = () => ['r1', 'r2'].filter((id) => site.state(id).place === 'away');
  await site.wait('a robot has left p2', () => away().length === 1);

  site.describe([P1]);
  await succeeds(site.flash('--all --yes'));
  await succeeds(site.roost('resume p1'));
  await inUse(site, 'p1');
  expect(['p2', 'p3'].filter(site.isOnline)).toEqual([]);

  site.describe([P1, onHub('p3')]);
  await succeeds(site.flash('--all'));
  await inUse(site, 'p1', 'p3');
}, 600_000);

test('a dock moves to the hub only once its own computer is off, and can move back', async () => {
  const site = await memberSite(scratch);
  site.describe(['id: p2', P1]);
  await succeeds(site.flash('--all'));
  await inUse(site, 'p1', 'p2');

  site.describe(['id: p2', 'id: p1, ssh: p2@127.0.0.1']);
  const before = site.fingerprint();
  expect(await site.flash('--all')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('flash p1 --uninstall'),
  });
  expect(site.fingerprint()).toEqual(before);

  site.switchOff('p1');
  await site.wait('p1 is offline', () => !site.isOnline('p1'));
  await succeeds(site.flash('--all'));
  await inUse(site, 'p1', 'p2');

  // p1 is now listed first, but must not start before the board of p2 has given it up.
  rmSync(site.path('p1/var/lib/roost'), { recursive: true });
  site.describe([P1, 'id: p2']);
  expect(await site.flash('p1')).toMatchObject({ code: 3 });
  expect(await succeeds(site.flash('--all'))).toMatch(
    /r1: .*\n.* r2: .*\n.* p2: .*\n.* p1: .*started/,
  );
  await inUse(site, 'p1', 'p2');
}, 600_000);

test('an edit that needs a new swarm changes nothing, until the steps for one are done', async () => {
  const site = await memberSite(scratch);
  site.describe([P1]);
  await succeeds(site.flash('--all'));
  site.describe([P1, 'id: p3, guard: robots']);
  const before = site.fingerprint();
  const refusal = { code: 3, stderr: expect.stringContaining('A new swarm') };
  expect(await site.roost('check')).toMatchObject(refusal);
  for (const options of ['--all --yes', '--all --dry-run', 'r2 --force'])
    expect(await site.flash(options), options).toMatchObject(refusal);
  expect(site.fingerprint()).toEqual(before);
  rmSync(site.path('owner/members.lock'));
  expect(await site.flash('--all')).toMatchObject(refusal);

  for (const id of ['r1', 'r2', 'p1']) {
    site.switchOff(id);
    for (const name of [`${id}/var/lib/roost`, `${id}.docked`])
      rmSync(site.path(name), { recursive: true, force: true });
  }
  rmSync(site.path('owner/swarm.key'));
  await succeeds(site.roost('keygen'));
  await succeeds(site.roost('check'));
  // The boards follow one by one, so that the new swarm meets the earlier one's files.
  await succeeds(site.flash('r1'));
  await succeeds(site.flash('--all'));
  await site.wait('both robots charge', () =>
    ['r1', 'r2'].every((id) => site.state(id).phase === 'charging'),
  );
}, 600_000);

test('a hosted pad has an account on the hub, and inherits the board of a deleted pad', async () => {
  const p1 = '{ id: p1, board: virtual }, ';
  const site = await recordedSite(
    scratch,
    `zone: main\nhub: p1\nrobots: [{ id: r1, board: virtual }]\npads: [${p1}{ ${onHub('p2')}, board: virtual }]\n`,
  );
  makeRelease(site.path('new'), { version: '9.0.0' });
  const flash = (more = '') => site.roost(`flash --all --image ../new${more}`);
  await succeeds(flash());
  expect(site.read('p1/etc/roost-broker/roost.acl')).toMatch(/^user p2$/m);

  site.edit(p1, '');
  site.edit('hub: p1', 'hub: p2');
  await succeeds(flash(' --yes'));
  expect(site.read('p1/opt/roost/current/etc/member.env')).toContain('ROOST_ID=p2\n');
});
