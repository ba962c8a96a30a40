/** Boot partitions as Raspberry Pi OS has them, without the kernels' content. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../../firmware/update/release.ts';
import type { CardRequest } from '../../../../tools/flash/sd/card-request.ts';
import { wifiOf } from '../../../../tools/flash/sd/settings.ts';

export type CardKind = 'trixie' | 'bookworm' | 'bullseye' | 'bookworm-32';

const ROOT =
  'console=serial0,115200 console=tty1 root=PARTUUID=5d0bc1ec-02 rootfstype=ext4 fsck.repair=yes rootwait';
export const CMDLINES: Readonly<Record<CardKind, string>> = {
  trixie: `${ROOT} resize`,
  bookworm: `${ROOT} quiet init=/usr/lib/raspberrypi-sys-mods/firstboot`,
  bullseye: `${ROOT} quiet init=/usr/lib/raspi-config/init_resize.sh`,
  'bookworm-32': `${ROOT} quiet init=/usr/lib/raspberrypi-sys-mods/firstboot`,
};
const DATES: Readonly<Record<CardKind, string>> = {
  trixie: '2026-06-18',
  bookworm: '2024-11-19',
  bullseye: '2024-07-04',
  'bookworm-32': '2024-11-19',
};

/** Writes it into `folder`, and returns that. */
export function fakeCard(folder: string, kind: CardKind): string {
  mkdirSync(folder, { recursive: true });
  const put = (name: string, text: string) => writeFileSync(join(folder, name), text);
  put('cmdline.txt', `${CMDLINES[kind]}\n`);
  put('config.txt', `dtparam=audio=on\n${kind === 'bullseye' ? '' : 'auto_initramfs=1\n'}[all]\n`);
  put('issue.txt', `Raspberry Pi reference ${DATES[kind]}\nGenerated using pi-gen, stage2\n`);
  put('kernel8.img', 'kernel');
  if (kind === 'bookworm-32')
    for (const name of ['kernel.img', 'kernel7.img', 'kernel7l.img']) put(name, 'kernel');
  if (kind === 'trixie') {
    put(
      'user-data',
      '#cloud-config\n\n# This is the user-data configuration file\n#hostname: raspberrypi\n',
    );
    put(
      'network-config',
      '# This file contains a netplan-compatible configuration\n#network:\n#  version: 2\n',
    );
    put('meta-data', 'dsmode: local\ninstance_id: rpios-image\n');
  }
  return folder;
}

export const SSH_KEY = `ssh-ed25519 ${'A'.repeat(68)} anna@laptop`;
/** What nothing but the configuration may hold. */
export const SECRET = 'a secret that nobody else may see';

/** A robot's card, the package being a few bytes. */
export function fakeRequest(changes: Partial<CardRequest> = {}): CardRequest {
  const content = Buffer.from('a package');
  return {
    id: 'r3',
    settings: {
      host: 'r3',
      user: 'roost-admin',
      sshKeys: [SSH_KEY],
      wifi: wifiOf('barn', 'correct horse', 'DE'),
      timeZone: 'Europe/Berlin',
    },
    needs: { i2c: false, spi: false, sensor: null, uart: null },
    package: { content, sha256: sha256(content), release: '1.1.0-0123456789ab' },
    etcTar: Buffer.from(SECRET.repeat(300)),
    job: 'roost-r3-00000001',
    waitMs: 120_000,
    ...changes,
  };
}
