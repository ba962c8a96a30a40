/**
 * The arm64 release under its own units on a real kernel. The tests share one board, because
 * booting it is slow. `rig` operates the hardware around it.
 */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { deploy, install, makeBoard } from './board.ts';
import { HOST_TIMEOUT_MS, type Vm } from './vm.ts';

vi.setConfig({ testTimeout: 2 * HOST_TIMEOUT_MS, hookTimeout: 2 * HOST_TIMEOUT_MS });

const scratch = scratchFolder();
let vm: Vm;

const ONLINE = 'ip -4 address show wlan0 | grep inet';
const health = (line: string): string => `grep -Ex '${line}' /run/roost/health`;
const reports = (pattern: string): string => `rig state | grep -E '${pattern}'`;
const state = async (): Promise<{ boot: number; battery: number }> =>
  JSON.parse(await vm.run('rig state'));

beforeAll(async () => {
  vm = await makeBoard(scratch);
  await vm.boot();
  await install(vm);
  await vm.waitFor(ONLINE);
  console.log(await vm.run('uname -sr; nmcli --version'));
});

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail')
    console.log(
      await vm.run(
        'journalctl -n 300 -o short-monotonic | grep -v mosquitto | tail -n 30; rig state || true',
      ),
    );
});

afterAll(() => vm?.cutPower());

/** Runs the access point with another passphrase until NetworkManager gives up. */
async function failHandshake(): Promise<void> {
  const since = await vm.run('date +%s; rig access_point another-passphrase');
  await vm.waitFor(
    `journalctl -u NetworkManager -S @${since} | grep "failed (reason 'no-secrets'"`,
  );
  await vm.waitFor(`! ${ONLINE}`);
  await vm.run("rig access_point 'correct horse'");
}

test('a pad transmits again after its USB radio is plugged back in', async () => {
  const plugIn = async (id: string): Promise<void> => {
    await vm.control('chardev-add', {
      id,
      backend: { type: 'file', data: { out: join(scratch, id) } },
    });
    await vm.control('device_add', { driver: 'usb-serial', id, chardev: id });
  };
  await plugIn('first');
  await deploy(vm, 'p2');
  const pid = await vm.run(health('pid=.*'));

  await vm.control('device_del', { id: 'first' });
  await vm.waitFor(`[ ! -e /dev/ttyUSB0 ] && ${health('radio=down')}`);
  await plugIn('second');
  await vm.waitFor(health('radio=up'));
  await until('a frame', () => statSync(join(scratch, 'second')).size > 0, HOST_TIMEOUT_MS);
  expect(await vm.run(health('pid=.*'))).toBe(pid);
  await vm.control('device_del', { id: 'second' });
});

describe('a robot on GPIO pins, from a Bookworm card', () => {
  const MOTORS = 'rig levels 5 6 13 19';
  const RELAY = 'rig levels 17';
  const pulses = async (pin: number): Promise<number> =>
    Number(await vm.run(`rig pulses ${pin} | wc -l`));

  beforeAll(async () => {
    await deploy(vm, 'r1');
    await vm.run('systemd-run --unit p1 roost pad p1 -c /root/farm/swarm.yaml');
    await vm.waitFor(reports('"standing":"member"'));
  });

  test("reads the INA219 that the card's rules bind, also after the driver was removed", async () => {
    // Two lithium-ion cells at 8.0 V.
    expect((await state()).battery).toBeCloseTo(80, -1);
    await vm.run('echo 0x40 >/sys/bus/i2c/devices/i2c-0/delete_device');
    await vm.waitFor(reports('battery-sensor-failed'));
    await vm.run('udevadm trigger --action=add --subsystem-match=i2c --sysname-match=i2c-0');
    await vm.waitFor(reports('"battery":[0-9]'));
    expect(await vm.run('cat /sys/class/hwmon/*/shunt_resistor')).toBe('100000');
  });

  test('docks when its battery is low, charges and leaves', async () => {
    expect(await vm.run(`${MOTORS}; ${RELAY}`)).toBe('00000');
    await vm.run(`rig mqtt sub robots/r1/event >/run/events 2>&1 &
      timeout 120 rig drain_until_driving`);
    // The dead-man pins toggle every 100 ms while a motor or the relay is on.
    expect(await pulses(23)).toBeGreaterThanOrEqual(13);
    await vm.run('rig pull 22 down; rig pull 27 down');
    await vm.waitFor(`[ $(${MOTORS})$(${RELAY}) = 00001 ]`);
    expect(await pulses(25)).toBeGreaterThanOrEqual(13);
    // The robot reverses for less than a second, so this loop must react faster than waitFor.
    await vm.run('timeout 180 rig charge_until_reversing; rig pull 22 up; rig pull 27 up');
    await vm.waitFor(reports('"phase":"working"'));
    await vm.waitFor(`[ $(${MOTORS})$(${RELAY}) = 00000 ]`);
    expect(await pulses(25)).toBe(0);
    const exit = JSON.parse(await vm.run(`grep '"event":"exit"' /run/events`));
    expect(exit).toMatchObject({ pad: 'p1', reason: 'done' });
    expect(await state()).toMatchObject({ place: 'away', alarm: null, fault: null });
    expect((await state()).battery).toBeGreaterThanOrEqual(70);
  });

  test('obeys commands again after a failed handshake', async () => {
    await vm.run('systemctl stop p1');
    await failHandshake();
    await vm.waitFor(ONLINE);
    await vm.waitFor(`rig mqtt pub robots/r1/cmd/hold -m {}; ${reports('"held":true')}`);
  });

  test('keeps its state if the power fails during a save, or right after one', async () => {
    const { boot } = await state();
    const powerCycle = async (): Promise<void> => {
      await vm.cutPower();
      await vm.boot();
      await vm.waitFor(reports('"standing":"(member|outsider)"'));
      expect(await state()).toMatchObject({ standing: 'member' });
    };
    await vm.run('systemctl stop roost-robot; sync');
    // Every start saves a new boot number. On this slow card, the save takes many seconds.
    const unlimited = { bps: 0, bps_rd: 0, iops: 0, iops_rd: 0, iops_wr: 0 };
    await vm.control('block_set_io_throttle', { device: 'card', ...unlimited, bps_wr: 4096 });
    await vm.run(`systemctl start --no-block roost-robot
      timeout 90 rig freeze_during_save $(find /var/lib/roost -name r1.state).tmp`);
    await powerCycle();
    expect((await state()).boot).toBe(boot + 1);

    await vm.run(
      'systemctl stop roost-robot; rm -f /run/roost/health; sync; systemctl start roost-robot',
    );
    await vm.waitFor(health('store=ok'));
    await powerCycle();
    expect((await state()).boot).toBe(boot + 3);
    await vm.run('systemctl is-active roost-wifi');
  });
});

describe("Wi-Fi from a Trixie card's network-config", () => {
  const MARKED = '/boot/firmware/network-config';

  beforeAll(async () => {
    await vm.run(`systemctl stop 'roost-robot*' 'roost-pad*'
      install -D -m 600 /root/network-config /etc/netplan/card.yaml
      echo '  renderer: NetworkManager' >>/etc/netplan/card.yaml
      /usr/libexec/netplan/generate
      nmcli connection reload
      nmcli connection modify roost-wifi autoconnect no
      nmcli connection up netplan-wlan0-barn`);
  });

  test('recovers from a failed handshake, whoever wrote the card', async () => {
    await failHandshake();
    await vm.waitFor(ONLINE);
  });

  test('recovers with ROOST_WIFI=roost only if Roost wrote the card', async () => {
    await vm.run('echo ROOST_WIFI=roost >/etc/default/roost-wifi');
    await failHandshake();
    await vm.run(`sleep 60; ! ${ONLINE}`);
    await vm.run(`install -D /root/network-config ${MARKED}`);
    await vm.waitFor(ONLINE);
  });

  test('loses its power saving but not its link, even if another profile is inactive', async () => {
    const activation = 'nmcli -g GENERAL.CON-PATH device show wlan0';
    const before = await vm.run(activation);
    await vm.run(`install -D /root/network-config ${MARKED}
      nmcli connection modify roost-wifi autoconnect yes
      iw dev wlan0 set power_save on`);
    await vm.waitFor('iw dev wlan0 get power_save | grep off');
    expect(await vm.run(`sleep 5; ${activation}`)).toBe(before);
  });
});
