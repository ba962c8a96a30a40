/** Sets up the emulated board from the cards that `roost flash --sd` writes. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { sensorRules } from '../../../tools/flash/sd/system-setup.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { must } from '../../system/machines/must.ts';
import { realRelease } from '../../system/machines/release.ts';
import { Vm } from './vm.ts';

const SLOTS = '/opt/roost/guard/slots';
const BOARDS = join(import.meta.dirname, '../../../hardware/boards');

/** In the guest, `rig` forwards this loopback port to the broker over the Wi-Fi. */
const swarmText = (port: number): string => `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:${port}" }
telemetry: { mqtt: "mqtt://127.0.0.1:${port}" }
timing: wifi
# The estimate follows the voltage quickly only while the two are far apart.
charging: { requestBelow: 35, chargeTo: 70 }
robots:
  - { id: r1, rank: 1, board: { johnny-five: gpio, file: ./r1.yaml } }
pads:
  - { id: p1, guard: controller, board: { johnny-five: gpio, file: ./p1.yaml } }
`;

/** The USB device is a radio, because an Arduino emulated on the host would outrun the guest. */
const USB_SWARM = `swarm: shed
zone: main
key: { file: ./swarm.key }
radio: { serial: { driver: transparent, path: /dev/ttyUSB0, baud: 9600 } }
timing: hc12
robots:
  - { id: r2, rank: 1, board: virtual }
pads:
  - { id: p2, guard: controller, board: virtual }
`;

/** This pad shares the robot's GPIO chip, so it uses other pins. */
const PAD = `board: pad
model: pi
relay: { pin: GPIO17, closed: high }
contact: { pin: GPIO27, closed: low, pullUp: true }
deadMan: { pulse: { pin: GPIO25, everyMs: 100 } }
`;

const HARDWARE_UNIT = `[Unit]
Before=agent.service NetworkManager.service roost-robot.service roost-pad.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/bin/rig attach
[Install]
WantedBy=multi-user.target`;

/** The guest has the swarm's files in /root/farm. */
export async function makeBoard(folder: string): Promise<Vm> {
  const { tree, deb } = await realRelease('arm64');
  // `flash` looks for the broker on the host, where nothing listens on this port.
  const port = await freePort();
  const farm = join(folder, 'farm');
  writeFiles(farm, {
    'swarm.yaml': swarmText(port),
    'usb.yaml': USB_SWARM,
    port: String(port),
    'swarm.key': Buffer.from(Array.from({ length: 32 }, (_, index) => index + 1)),
    'r1.yaml': readFileSync(join(BOARDS, 'robot-pi.yaml')),
    // The simulated bus is number 0.
    'sensor.rules': `${sensorRules('ina219').replace('i2c-1', 'i2c-0').replace('1-0040', '0-0040')}\n`,
    'p1.yaml': PAD,
    password: 'correct horse\n',
    'id.pub': `ssh-ed25519 ${'A'.repeat(68)} test\n`,
  });
  const bookworm = writeCard(join(farm, 'swarm.yaml'), deb, 'r1', 'bookworm');
  const trixie = writeCard(join(farm, 'usb.yaml'), deb, 'p2', 'trixie');
  return new Vm(folder, {
    '/usr/bin/rig': join(import.meta.dirname, 'rig'),
    '/usr/lib/roost/release': tree.folder,
    '/etc/udev/rules.d/60-roost-sensor.rules': join(farm, 'sensor.rules'),
    '/root/farm': farm,
    '/root/r1.tar': join(bookworm, 'roost/etc.tar'),
    '/root/p2.tar': join(trixie, 'roost/etc.tar'),
    '/root/wifi.nmconnection': join(bookworm, 'roost/wifi.nmconnection'),
    '/root/network-config': join(trixie, 'network-config'),
  });
}

/** Attaches the hardware, joins the Wi-Fi, and installs the release as its Debian package does. */
export async function install(vm: Vm): Promise<void> {
  await vm.run(`echo '${HARDWARE_UNIT}' >/etc/systemd/system/rig.service
    install -m 600 /root/wifi.nmconnection /etc/NetworkManager/system-connections/roost-wifi.nmconnection
    systemctl enable --now rig NetworkManager
    /usr/lib/roost/release/guard/slots adopt /usr/lib/roost/release`);
}

/** Makes the board this member, which must pass the full health check. */
export async function deploy(vm: Vm, id: 'r1' | 'p2'): Promise<void> {
  await vm.run(`number=$(${SLOTS} deploy $(ls /opt/roost/releases) --etc </root/${id}.tar)
    ${SLOTS} try $number --need radio=up,store=ok,body=ok`);
}

function writeCard(swarm: string, deb: string, id: string, os: string): string {
  const farm = dirname(swarm);
  const card = join(farm, '..', os);
  writeFiles(card, {
    'cmdline.txt': 'console=tty1 root=PARTUUID=1-02 rootwait\n',
    'config.txt': '[all]\n',
    'kernel8.img': 'kernel',
  });
  const options = [
    ['-c', swarm, '--sd', card, '--os', os, '--image', deb],
    ['--wifi', 'barn', '--country', 'DE', '--wifi-password-file', join(farm, 'password')],
    ['--ssh-key', join(farm, 'id.pub')],
  ];
  must(ROOST, 'flash', id, ...options.flat());
  return card;
}

function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  mkdirSync(folder);
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(folder, name), content, { mode: 0o600 });
}
