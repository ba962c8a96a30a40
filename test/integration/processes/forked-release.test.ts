/** A swarm that members of release 0.4.0 have forked is joined by this version. */

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { storedStates } from '../../../firmware/member/index.ts';
import type { RosterStatus } from '../../../src/roles/index.ts';
import { ROOST, roost as runRoost } from '../../bin/run-roost.ts';
import { RELEASES } from '../../released/releases.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { BOARD_SYSTEMCTL, endUnits } from '../../support/ssh-board-units.ts';
import { startSshBoard } from '../../support/ssh-server.ts';
import { programOf } from './release-suite.ts';
import { LEASE_MS } from './stepped-robot.ts';
import { type Launch, roost, type Swarm, withSwarm } from './swarm.ts';

const RELEASE = RELEASES.find(({ name }) => name === '0.4.0')!;
const TIMEOUT_MS = 900_000;

interface Published {
  readonly id: string;
  readonly phase: string;
  readonly standing: string;
  readonly forked?: true;
  readonly roster?: RosterStatus;
  readonly history?: string;
}

/** Runs a scenario after two stopped robots have each removed the other. `former` run 0.4.0. */
function withFork(name: string, scenario: (swarm: Swarm, former: Set<string>) => Promise<void>) {
  const released = programOf(RELEASE);
  const former = new Set(['r1', 'r2']);
  const launch: Launch = (id, args) => (former.has(id) ? released : roost)(id, args);
  const options = { name, robots: 2, guard: 'robots', telemetry: true, launch } as const;
  const limits = { waitTimeoutMs: 180_000, timeoutMs: TIMEOUT_MS - 15_000 };
  return withSwarm({ ...options, ...limits }, async (swarm) => {
    const client = await swarm.connect();
    // The baseline has no tools, so this sends the command that `roost member remove` sent.
    const remove = (id: string, by: string): Promise<void> =>
      swarm.until(`${by} removes ${id}`, async () => {
        const payload = JSON.stringify({ change: `repair 0 remove ${id}`, by: 'roost member' });
        await client.publishAsync(`roost/processes/robots/${by}/cmd/member`, payload);
        await sleep(500);
        return storedStates(loadSwarm(swarm.file)).get(by)?.changes?.length === 1;
      });
    swarm.startAll();
    await swarm.entries(1, swarm.robots, 0);
    await swarm.kill('r2');
    await remove('r2', 'r1');
    await swarm.kill('r1');
    swarm.start('r2');
    await remove('r1', 'r2');
    await swarm.kill('r2');
    former.clear();
    await scenario(swarm, former);
  });
}

/** Waits until both robots have charged as voters of one joined history. */
async function bothCharge(swarm: Swarm): Promise<void> {
  const histories = new Map<string, string | undefined>();
  const client = await swarm.connect();
  client.subscribe('roost/processes/robots/+/state').on('message', (_, payload) => {
    const { id, phase, standing, forked, roster, history }: Published = JSON.parse(String(payload));
    const isWhole = roster?.join && Object.keys(roster.robots).length === 2;
    if (isWhole && !forked && standing === 'member' && phase === 'charging')
      histories.set(id, history);
  });
  await swarm.until('both robots charge', () => histories.size === 2);
  expect(histories.get('r1')).toBe(histories.get('r2'));
}

/** Returns a check that each robot still has its disk number, and has continued its boot count. */
function rememberStates(swarm: Swarm): (folderOf?: (id: string) => string) => void {
  const before = storedStates(loadSwarm(swarm.file));
  return (folderOf) => {
    for (const id of swarm.robots) {
      const config = loadSwarm(swarm.file, { set: folderOf ? [`state=${folderOf(id)}`] : [] });
      const { disk, boot } = storedStates(config).get(id)!;
      expect(disk, id).toBe(before.get(id)!.disk);
      expect(boot, id).toBeGreaterThan(before.get(id)!.boot);
    }
  };
}

test('up joins the fork, and either robot can then be rolled back', { timeout: TIMEOUT_MS }, () =>
  withFork('fork-up', async (swarm, former) => {
    const expectKept = rememberStates(swarm);
    const start = swarm.mark();
    swarm.startAll();
    for (const id of swarm.robots)
      await swarm.line(
        `${id} raises the alarm`,
        ({ from, code }) => from === id && code === 'members-disagree',
        start,
      );
    const alarmed = swarm.mark();
    const refused = await runRoost(['member', 'add', 'r2', '-c', swarm.file]);
    expect([refused.code, refused.stderr]).toEqual([5, expect.stringContaining('flash --all')]);
    // Both robots ask for the pad within a second, and a quarantine lasts one lease.
    await sleep(3 * LEASE_MS);
    const entries = swarm.lines().filter(({ event }, at) => at >= alarmed && event === 'enter');
    expect(entries).toEqual([]);
    await swarm.kill('r1', 'r2');

    const up = roost('up', ['up', '--yes', '-c', swarm.file]);
    swarm.defer(() => up.signal('SIGKILL'));
    await bothCharge(swarm).catch((error) => expect.fail(`${error}\n${up.log()}`));
    up.signal('SIGTERM');
    expect((await up.ended).code, up.log()).toBe(0);
    expectKept();

    for (const id of swarm.robots) {
      former.clear();
      former.add(id);
      const since = swarm.mark();
      swarm.startAll();
      await swarm.entries(2, swarm.robots, since);
      await swarm.kill('r1', 'r2');
    }
  }),
);

test('flash --all joins the fork without a confirmation', { timeout: TIMEOUT_MS }, () =>
  withFork('fork-flash', async (swarm) => {
    const { folder } = swarm;
    const expectKept = rememberStates(swarm);
    const stateOn = new Map<string, string>();
    const cases: string[] = [];
    let user = '';
    for (const id of swarm.robots) {
      const board = await startSshBoard(join(folder, `board-${id}`));
      swarm.defer(() => board.stop().then(() => endUnits(board.root)));
      board.program('systemctl', BOARD_SYSTEMCTL);
      mkdirSync(join(board.root, 'etc/systemd'), { recursive: true });
      stateOn.set(id, join(board.root, 'var/lib/roost'));
      cpSync(swarm.stateFile(id), join(stateOn.get(id)!, `${id}.state`));
      cases.push(`*@${id}.board*) exec ${board.client} -o HostName=127.0.0.1 "$@" ;;`);
      user = board.address.split('@')[0]!;
    }
    // A service cannot run a program from a checkout in /tmp or /home, so it is deployed.
    const source = join(import.meta.dirname, 'own/stepped_robot.py');
    cpSync(source, join(folder, 'robot.py'));
    writeFileSync(swarm.file, readFileSync(swarm.file, 'utf8').replaceAll(source, './robot.py'));
    const ssh = join(folder, 'ssh');
    writeFileSync(ssh, `#!/bin/sh\ncase "$*" in\n${cases.join('\n')}\nesac\n`, { mode: 0o755 });
    const program = `#!/bin/sh
case $1 in robot | pad) ;; *) exit 0 ;; esac
export ROOST_STATE="$ROOST_ROOT/var/lib/roost" ROOST_HEALTH="$ROOST_ROOT/run/roost/health"
mkdir -p "$ROOST_ROOT/run/roost"
exec ${ROOST} "$@"
`;
    makeRelease(join(folder, 'image'), { program });
    const { code, stderr } = await runRoost(
      ['flash', '--all', '--ssh', `${user}@%id.board`, '--image', 'image'],
      { cwd: folder, env: { ROOST_SSH: ssh } },
    );
    expect(code, stderr).toBe(0);
    await bothCharge(swarm).catch((error) => expect.fail(`${error}\n${stderr}`));
    expectKept((id) => stateOn.get(id)!);
  }),
);
