/** The guard on machines that boot, with the real units and the real systemd. Most of it is waiting: side by side. */

import { describe, expect, test } from 'vitest';
import type { FakeRelease } from '../../support/guard-board.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Machine, makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { flashLines, tinyPackage, tinyRelease } from './tiny-firmware.ts';

const scratch = scratchFolder();
const report = (line: string) => process.stderr.write(`${line}\n`);

const flash = (machine: Machine, release: FakeRelease, wait?: number) =>
  machine.exec(flashLines(machine, scratch, release, wait));
const result = (machine: Machine) => machine.run('/opt/roost/guard/slots result');
const running = (machine: Machine) => machine.run('. /run/roost/health; echo "$release"');
const isActive = async (machine: Machine) =>
  (await machine.exec('systemctl is-active roost-robot')).stdout.trim();
/** The guard's own words for a member without a radio. */
const offlineReason = (machine: Machine) =>
  machine.run('. /opt/roost/guard/trial.sh; get() { :; }; failure_text radio=up');

/**
 * Makes the time of a trial begin only when an `offline` member is ready. Otherwise a slow start would use up a short
 * `--wait`, and the verdict would name the start instead of the radio.
 */
async function waitForOfflineMembers(machine: Machine): Promise<void> {
  const systemctl = `#!/bin/sh
systemctl "$@" || exit
case "$* $(cat /opt/roost/current/release/lib/does 2>/dev/null)" in
  start*roost-robot.service\\ offline) systemctl start roost-robot.service ;;
esac
`;
  await machine.run('cat >/root/systemctl; chmod +x /root/systemctl', { input: systemctl });
  const folder = '/etc/systemd/system/roost-trial.service.d';
  await machine.run(`mkdir -p ${folder}; cat >${folder}/test.conf; sync -f ${folder}`, {
    input: '[Service]\nEnvironment=ROOST_SYSTEMCTL=/root/systemctl\n',
  });
}

describe.concurrent('a board', () => {
  test('runs a good release also after a reboot, and rolls back bad ones', async () => {
    const board = makeMachine();
    await board.boot();
    await waitForOfflineMembers(board);
    const good = tinyRelease(scratch, '1.0.0');
    const first = await flash(board, good);
    expect(first.stderr).not.toMatch(/denied|fail/i);
    expect(first).toMatchObject({ code: 0 });
    expect(await board.run('cat /run/roost/health')).toContain('radio=up\nstore=ok\nbody=ok');
    expect(await result(board)).toBe('good 1');
    expect(await running(board)).toBe(good.id);
    report(`bare board: ${first.stdout.trim().split('\n').at(-1)}`);

    await board.reboot();
    await poll('the member runs after a boot', async () => (await isActive(board)) === 'active');
    expect(await board.run('systemctl show -p ActiveState --value roost-trial')).toBe('inactive');

    const bad = [
      ['exits', /^rolled-back 2 .*\b7\b.*cannot find my left wheel$/],
      ['offline', `rolled-back 3 ${await offlineReason(board)}`],
    ] as const;
    for (const [does, reason] of bad) {
      const { code } = await flash(
        board,
        tinyRelease(scratch, '2.0.0', does),
        does === 'exits' ? 120 : 2,
      );
      expect(code).toBe(1);
      expect(await result(board)).toMatch(reason);
      await poll('the old one runs', async () => (await isActive(board)) === 'active');
      expect(await running(board)).toBe(good.id);
      report(`a release that ${does}: ${await result(board)}`);
    }
    const refuses = await flash(board, tinyRelease(scratch, '2.0.0', 'refuses'));
    expect(refuses.stderr).toContain('roost: swarm.yaml:3:1');
    expect(await running(board)).toBe(good.id);
    expect(
      await board.run('stat -c "%a %U" /etc/roost/swarm.key /etc/roost/swarm.yaml /opt/roost'),
    ).toBe('600 roost\n644 root\n755 root');
  });

  test('rolls back a later crash loop once, and then keeps restarting that deployment', async () => {
    const board = makeMachine();
    await board.boot();
    const [before, after] = ['1.0.0', '1.1.0'].map((version) =>
      tinyRelease(scratch, version, 'crashes'),
    );
    await flash(board, before!);
    await flash(board, after!);
    expect(await running(board)).toBe(after!.id);
    const started = performance.now();
    await board.run('touch /var/lib/roost/crash');
    const readsCurrent = () => board.run('basename $(readlink /opt/roost/current/release)');
    await poll('it goes back', async () => (await readsCurrent()) === before!.id);
    report(
      `a crash loop was taken back after ${Math.round((performance.now() - started) / 1000)} s`,
    );
    const verdict = /^rolled-back 2 .*the wheel came off$/;
    await poll('it says why', async () => verdict.test(await result(board)));
    // That one crashes as well.
    const waits = 'systemctl show -p ActiveState --value roost-rollback';
    await poll('it is started again later', async () => (await board.run(waits)) === 'activating');
    expect(await readsCurrent()).toBe(before!.id);
    await board.run('rm /var/lib/roost/crash');
    await poll('the member recovers', async () => (await isActive(board)) === 'active');
    expect(await readsCurrent()).toBe(before!.id);
    expect(await board.run('/opt/roost/guard/slots status')).toContain('the wheel came off');
  });

  test('resumes a trial after its client has exited and the power has failed', async () => {
    const board = makeMachine({ diskMegabytes: 1200 });
    await board.boot();
    await waitForOfflineMembers(board);
    const good = tinyRelease(scratch, '1.0.0');
    await flash(board, good);
    const gone = new AbortController();
    const offline = tinyRelease(scratch, '2.0.0', 'offline');
    const watching = board.exec(flashLines(board, scratch, offline, 15), { signal: gone.signal });
    const switched = async () => (await board.exec('grep state=wait /opt/roost/trial')).code === 0;
    await poll('it has switched', switched);
    gone.abort();
    await watching;
    await board.powerCut();
    await board.boot();
    await poll('its verdict', async () => (await result(board)) !== 'trial');
    expect(await result(board)).toContain(`rolled-back 2 ${await offlineReason(board)}`);
    await poll('the old one runs', async () => (await isActive(board)) === 'active');
    expect(await running(board)).toBe(good.id);
    report(`a trial went on after a power cut: ${await result(board)}`);
  });
});

test.concurrent('the package installs, upgrades, rolls back a bad release, and is removed and purged', async () => {
  const board = makeMachine();
  await board.boot();
  const install = (release: FakeRelease) => {
    const file = tinyPackage(scratch, release);
    board.copyIn(file, '/root/roost.deb');
    return board.exec('dpkg -i /root/roost.deb');
  };
  const [one, two] = ['1.0.0', '1.1.0'].map((version) => tinyRelease(scratch, version));
  const files = "find / -xdev -name '*roost*' -not -path '/root/*' -not -path '/tmp/*' | sort";
  expect(await board.run(files)).toBe('');

  expect((await install(one!)).stderr).toContain('roost flash');
  const etc = flashLines(board, scratch, one!);
  expect(await board.exec(etc)).toMatchObject({ code: 0 });
  expect(await running(board)).toBe(one!.id);

  expect(await install(two!)).toMatchObject({ code: 0 });
  expect(await running(board)).toBe(two!.id);
  expect(await result(board)).toBe('good 2');

  const bad = await install(tinyRelease(scratch, '1.2.0', 'exits'));
  expect(bad.code).not.toBe(0);
  expect(await result(board)).toMatch(/^rolled-back 3 /);
  await poll('the old one runs', async () => (await isActive(board)) === 'active');
  expect(await running(board)).toBe(two!.id);

  expect(await install(two!)).toMatchObject({ code: 0 });
  expect(await board.exec('dpkg -r roost')).toMatchObject({ code: 0 });
  expect(await isActive(board)).toBe('inactive');
  expect(await install(two!)).toMatchObject({ code: 0 });
  await poll('it runs again', async () => (await isActive(board)) === 'active');
  expect(await board.exec('dpkg -P roost')).toMatchObject({ code: 0 });
  expect(await board.run(files)).toBe('');
  expect((await board.exec('id roost')).code).toBe(1);
  expect(await board.run('systemctl --failed --plain --no-legend')).toBe('');
  report('the package was installed, upgraded, taken back, removed, installed again and purged');
});

test.concurrent('the package installs into an image, and an upgrade is tried at the next boot', async () => {
  const board = makeMachine();
  board.copyIn(tinyPackage(scratch, tinyRelease(scratch, '1.0.0')), '/root/roost.deb');
  expect(await board.exec('dpkg -i /root/roost.deb')).toMatchObject({ code: 0 });
  const nextRelease = tinyRelease(scratch, '1.1.0');
  await board.boot();
  await board.run(flashLines(board, scratch, nextRelease));
  await board.powerOff();
  // An upgrade of an image: tried at the next boot.
  const third = tinyRelease(scratch, '1.2.0');
  board.copyIn(tinyPackage(scratch, third), '/root/roost.deb');
  const upgraded = await board.exec('dpkg -i /root/roost.deb');
  expect(upgraded.code, upgraded.stderr).toBe(0);
  expect(await board.run('cat /opt/roost/trial')).toContain('deployment=2');
  await board.boot();
  await poll('it is well', async () => (await result(board)) === 'good 2');
  expect(await running(board)).toBe(third.id);
});
