/** The content of the first-boot files, and the escaping of user-supplied names in them. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { shellWord } from '../../../../firmware/platform/command-line.ts';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import { networkConfig, userData } from '../../../../tools/flash/sd/cloud-init.ts';
import { firstRunScript, keyfileText } from '../../../../tools/flash/sd/first-run.ts';
import { type CardPlan, planCard } from '../../../../tools/flash/sd/plan.ts';
import { wifiOf } from '../../../../tools/flash/sd/settings.ts';
import { normalize, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { type CardKind, CMDLINES, fakeCard, fakeRequest, SECRET, SSH_KEY } from './fake-card.ts';
import { NASTY, ssids } from './names.ts';

const scratch = scratchFolder();
const request = fakeRequest();
let cards = 0;
const newCard = (kind: CardKind) => fakeCard(join(scratch, `${++cards}`), kind);
const planOf = (folder: string, changes = {}, force = false) =>
  planCard(readCard(folder, 'auto'), { ...request, ...changes }, force);
const textOf = (plan: CardPlan, path: string) => {
  const content = plan.files.find((file) => file.path === path)?.content;
  return content instanceof Uint8Array ? Buffer.from(content).toString() : null;
};
const paths = (plan: CardPlan) => plan.files.map(({ path }) => path);

describe('Trixie', () => {
  test('gets user-data and network-config, and meta-data last', () => {
    const plan = planOf(newCard('trixie'));
    expect(paths(plan)).toEqual([
      'roost/1.1.0-0123456789ab.deb',
      'roost/etc.tar',
      'roost/first-boot.sh',
      'user-data',
      'network-config',
      'cmdline.txt',
      'meta-data',
    ]);
    expect(textOf(plan, 'user-data')).toMatchSnapshot();
    expect(textOf(plan, 'network-config')).toMatchSnapshot();
    expect(textOf(plan, 'meta-data')).toMatchSnapshot();
    expect(textOf(plan, 'cmdline.txt')).toBe(`${CMDLINES.trixie} cfg80211.ieee80211_regdom=DE\n`);
    expect(plan.kept).toEqual([]);
  });

  test('keeps its command line and network-config without Wi-Fi settings', () => {
    const plan = planOf(newCard('trixie'), { settings: { ...request.settings, wifi: null } });
    expect(paths(plan).slice(3)).toEqual(['user-data', 'meta-data']);
  });

  test('loses an instance ID in its command line', () => {
    const folder = newCard('trixie');
    writeFileSync(
      join(folder, 'cmdline.txt'),
      `${CMDLINES.trixie} ds=nocloud;i=rpi-imager-1 cfg80211.ieee80211_regdom=US\n`,
    );
    expect(textOf(planOf(folder), 'cmdline.txt')).toBe(
      `${CMDLINES.trixie} cfg80211.ieee80211_regdom=DE\n`,
    );
  });

  test('has the key only in etc.tar', () => {
    const plan = planOf(newCard('trixie'));
    const holding = plan.files.filter(({ path }) => textOf(plan, path)?.includes(SECRET));
    expect(holding).toMatchObject([{ path: 'roost/etc.tar', isSecret: true }]);
    expect(plan.files.filter(({ isSecret }) => isSecret).map(({ path }) => path)).toEqual([
      'roost/etc.tar',
      'network-config',
    ]);
    expect(plan.files.some(({ path }) => textOf(plan, path)?.includes('correct horse'))).toBe(
      false,
    );
  });

  test('needs --force to replace the settings of another tool', () => {
    const folder = newCard('trixie');
    writeFileSync(join(folder, 'user-data'), '#cloud-config\nhostname: mine\n');
    writeFileSync(join(folder, 'network-config'), 'network: {version: 2}\n');
    expect(
      normalize(
        thrownBy(() => planOf(folder)),
        { folder },
      ),
    ).toMatchInlineSnapshot(
      `"ConfigError: <folder>: the card already has settings from another tool: user-data, network-config; rewrite it with Raspberry Pi Imager and skip OS customization, or use --force to back up these files as NAME.before-roost and replace them"`,
    );
    expect(planOf(folder, {}, true).kept).toEqual([
      { path: 'user-data', as: 'user-data.before-roost' },
      { path: 'network-config', as: 'network-config.before-roost' },
    ]);
    writeFileSync(join(folder, 'user-data'), '#cloud-config\n: [');
    const cable = { settings: { ...request.settings, wifi: null } };
    expect(() => planOf(folder, cable)).toThrow(/another tool: user-data;/);
    const plan = planOf(folder, cable, true);
    expect(paths(plan)).not.toContain('network-config');
  });

  test('needs no --force to replace the settings of an earlier flash', () => {
    const folder = newCard('trixie');
    writeFileSync(join(folder, 'user-data'), userData({ ...request, id: 'r9' }));
    writeFileSync(
      join(folder, 'network-config'),
      networkConfig(wifiOf('old', 'old password', 'FR')),
    );
    expect(planOf(folder).kept).toEqual([]);
    const cable = planOf(folder, { settings: { ...request.settings, wifi: null } });
    expect(parse(textOf(cable, 'network-config')!)).toBeNull();
  });

  test('quotes any SSID for YAML', async () => {
    const check = (ssid: string) => {
      const read = parse(networkConfig(wifiOf(ssid, 'correct horse', 'DE')));
      expect(Object.keys(read.network.wifis.wlan0['access-points'])).toEqual([ssid]);
    };
    for (const ssid of NASTY) check(ssid);
    await fc.assert(fc.property(ssids, check));
  });

  test('an open network has no password', () => {
    expect(networkConfig(wifiOf('guests', '', 'DE'))).toMatch(
      /"guests":\n {10}auth:\n {12}key-management: none\n/,
    );
  });
});

describe('Bookworm', () => {
  test('gets a first-run script, and the command line last', () => {
    const plan = planOf(newCard('bookworm'));
    expect(paths(plan).slice(3)).toEqual([
      'roost/wifi.nmconnection',
      'roost/firstrun.sh',
      'cmdline.txt',
    ]);
    expect(textOf(plan, 'cmdline.txt')).toBe(
      `${CMDLINES.bookworm} cfg80211.ieee80211_regdom=DE systemd.run=/boot/firmware/roost/firstrun.sh ` +
        'systemd.run_success_action=reboot systemd.run_failure_action=reboot systemd.unit=kernel-command-line.target\n',
    );
    expect(textOf(plan, 'roost/firstrun.sh')).toMatchSnapshot();
    expect(textOf(plan, 'roost/first-boot.sh')).toMatchSnapshot();
    expect(textOf(plan, 'roost/wifi.nmconnection')).toMatchSnapshot();
    expect(plan.files.filter(({ isSecret }) => isSecret).map(({ path }) => path)).toEqual([
      'roost/etc.tar',
      'roost/wifi.nmconnection',
    ]);
  });

  test('a second flash writes the same command line', () => {
    const folder = newCard('bookworm');
    const line = textOf(planOf(folder), 'cmdline.txt')!;
    writeFileSync(join(folder, 'cmdline.txt'), line);
    expect(textOf(planOf(folder), 'cmdline.txt')).toBe(line);
  });

  test('needs --force to replace the script of Raspberry Pi Imager', () => {
    const folder = newCard('bookworm');
    writeFileSync(join(folder, 'firstrun.sh'), '#!/bin/bash\n');
    writeFileSync(
      join(folder, 'cmdline.txt'),
      `${CMDLINES.bookworm} systemd.run=/boot/firstrun.sh systemd.run_success_action=reboot systemd.unit=kernel-command-line.target\n`,
    );
    expect(() => planOf(folder)).toThrow(/another tool: firstrun.sh, cmdline.txt;/);
    const plan = planOf(folder, {}, true);
    expect(plan.kept).toEqual([{ path: 'firstrun.sh', as: 'firstrun.sh.before-roost' }]);
    expect(textOf(plan, 'cmdline.txt')).not.toContain('=/boot/firstrun.sh');
  });

  test('encodes any SSID for NetworkManager', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...NASTY), ssids, (nasty, drawn) => {
        for (const ssid of [nasty, drawn]) {
          const line = /^ssid=((?:\d+;)+)$/m.exec(keyfileText(wifiOf(ssid, '', 'DE')))![1]!;
          expect(Buffer.from(line.split(';').slice(0, -1).map(Number)).toString()).toBe(ssid);
        }
      }),
    );
  });
});

test('shellWord quotes any text as one word', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...NASTY), fc.string({ unit: 'grapheme' }), (nasty, drawn) => {
      const text = (nasty + drawn).replaceAll('\0', '');
      const { stdout } = spawnSync('sh', ['-c', `printf %s ${shellWord(text)}`], {
        encoding: 'utf8',
      });
      expect(stdout).toBe(text);
    }),
    { numRuns: 50 },
  );
});

describe('the first-run script of Bookworm', () => {
  /**
   * Runs the script in a temporary root, with stubs for programs that would change this machine.
   */
  const runIn = (name: string, arm = 'exit 0') => {
    const root = join(scratch, name);
    const boot = join(root, 'boot/firmware');
    const bin = join(root, 'bin');
    for (const folder of ['roost', '../../etc', '../../bin', '../../home/pi'])
      mkdirSync(join(boot, folder), { recursive: true });
    const line = textOf(planOf(newCard('bookworm')), 'cmdline.txt')!;
    writeFileSync(join(boot, 'cmdline.txt'), line);
    writeFileSync(join(boot, 'roost/firstrun.sh'), firstRunScript(request));
    writeFileSync(join(boot, 'roost/first-boot.sh'), arm);
    writeFileSync(join(boot, 'roost/wifi.nmconnection'), keyfileText(request.settings.wifi!));
    writeFileSync(join(root, 'etc/hosts'), '127.0.0.1 localhost\n127.0.1.1\traspberrypi\n');
    const fakes: Record<string, string> = {
      getent:
        'case "$1 $2" in "passwd roost-admin") echo roost-admin:x:1000:1000::/home/pi:/bin/bash ;; "group gpio") echo gpio:x:1 ;; *) exit 2 ;; esac',
    };
    for (const program of [
      'getent',
      'usermod',
      'useradd',
      'passwd',
      'chown',
      'systemctl',
      'rfkill',
    ])
      writeFileSync(
        join(bin, program),
        `#!/bin/sh\n${fakes[program] ?? `echo "${program} $*" >>"$ROOST_ROOT/calls"`}\n`,
        { mode: 0o755 },
      );
    const env = { ...process.env, ROOST_ROOT: root, PATH: `${bin}:${process.env.PATH}` };
    const run = () => spawnSync('sh', [join(boot, 'roost/firstrun.sh')], { env, encoding: 'utf8' });
    return {
      root,
      boot,
      line,
      run,
      read: (path: string) => readFileSync(join(root, path), 'utf8'),
    };
  };

  test('sets the host name, user and Wi-Fi, and removes itself from the command line', () => {
    const { root, boot, line, run, read } = runIn('pi', 'echo "$@" >"$ROOST_ROOT/armed"');
    expect(run().status).toBe(0);
    expect(read('boot/firmware/cmdline.txt').trimEnd()).toBe(
      `${CMDLINES.bookworm} cfg80211.ieee80211_regdom=DE`,
    );
    expect(read('boot/firmware/cmdline.txt')).toHaveLength(line.length);
    expect(read('etc/hostname')).toBe('r3\n');
    expect(read('etc/hosts')).toBe('127.0.0.1 localhost\n127.0.1.1 r3\n');
    expect(read('home/pi/.ssh/authorized_keys')).toBe(`${SSH_KEY}\n`);
    expect(read('etc/sudoers.d/010_roost-admin')).toBe('roost-admin ALL=(ALL) NOPASSWD: ALL\n');
    expect(read('armed')).toBe('arm\n');
    expect(read('calls')).toMatch(
      /usermod -a -G gpio roost-admin\npasswd -l roost-admin\n(.*\n)*systemctl enable ssh\n/,
    );
    const keyfile = spawnSync(
      'stat',
      ['-c', '%a', join(root, 'etc/NetworkManager/system-connections/roost-wifi.nmconnection')],
      { encoding: 'utf8' },
    );
    expect(keyfile.stdout).toBe('600\n');
    expect(spawnSync('ls', [join(boot, 'roost')], { encoding: 'utf8' }).stdout).toBe(
      'first-boot.sh\n',
    );
  });

  test('has the same result when it runs again after a power cut', () => {
    const { boot, run, read } = runIn('again');
    const script = firstRunScript(request);
    expect(run().status).toBe(0);
    writeFileSync(join(boot, 'roost/firstrun.sh'), script);
    expect(run().status).toBe(0);
    expect(read('home/pi/.ssh/authorized_keys')).toBe(`${SSH_KEY}\n`);
    expect(read('boot/firmware/cmdline.txt').trimEnd()).toBe(
      `${CMDLINES.bookworm} cfg80211.ieee80211_regdom=DE`,
    );
  });

  test('removes itself from the command line even if steps fail', () => {
    const { boot, run, read } = runIn('failing', 'exit 1');
    spawnSync('rm', ['-r', join(boot, '../../etc')]);
    expect(run().status).toBe(0);
    expect(read('boot/firmware/cmdline.txt').trimEnd()).toBe(
      `${CMDLINES.bookworm} cfg80211.ieee80211_regdom=DE`,
    );
    expect(
      normalize(read('boot/firmware/roost-first-boot.txt'), {
        time: /^\d{4}-\d\d-\d\d[T ][\d:]+Z?/gm,
      }),
    ).toMatchInlineSnapshot(`
      "<time> setup step set_host failed; continuing with the next step
      <time> setup step enable_installer failed; continuing with the next step
      <time> hostname, user and Wi-Fi are set; rebooting to install the firmware
      "
    `);
  });
});
