/**
 * First-boot setup for Trixie, where cloud-init reads user-data, network-config and meta-data from
 * the boot partition.
 *
 * cloud-init copies its input to /var/lib/cloud and to logs, so user-data holds no secrets. The key
 * is in a separate file, which the first-boot script removes. The script is started by `bootcmd`,
 * early in every boot, until it has finished and deleted itself. `runcmd` would run only once per
 * instance, even if power failed midway.
 */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Card } from './card.ts';
import {
  BOARD_MOUNT,
  type CardRequest,
  MARK,
  PAYLOAD_FOLDER,
  type PlannedFile,
  SCRIPT_NAME,
  textFile,
  type Writer,
  wifiFile,
} from './card-request.ts';
import type { Wifi } from './settings.ts';
import { withoutTokens, withRegion } from './system-setup.ts';

const SCRIPT = `${BOARD_MOUNT}/${PAYLOAD_FOLDER}/${SCRIPT_NAME}`;

export const cloudInit: Writer = {
  files(card, request) {
    const { settings, job } = request;
    return [
      textFile('user-data', userData(request), 'hostname, user, SSH key and first-boot command'),
      ...networkFile(card, settings.wifi),
      ...cmdlineFile(card, request),
      // Written last: a new instance id makes cloud-init run all its steps again.
      textFile(
        'meta-data',
        `# ${MARK}\ninstance-id: ${job}\n`,
        'new instance ID, which makes cloud-init run again',
      ),
    ];
  },
  foreign({ folder }, { settings }) {
    const replaced = ['user-data', ...(settings.wifi === null ? [] : ['network-config'])];
    const found = replaced.filter((name) => isForeign(folder, name));
    return existsSync(join(folder, 'rpi-preseed.toml')) ? [...found, 'rpi-preseed.toml'] : found;
  },
};

/** Whether a file has settings from another tool: neither the image's empty default nor ours. */
function isForeign(folder: string, name: string): boolean {
  const path = join(folder, name);
  if (!existsSync(path)) return false;
  const text = readFileSync(path, 'utf8');
  if (isOurs(text)) return false;
  try {
    return (parse(text) ?? null) !== null;
  } catch {
    return true;
  }
}

function isOurs(text: string): boolean {
  return text.split('\n', 3).some((line) => line.includes(MARK));
}

export function userData({ id, settings }: CardRequest): string {
  const keys = settings.sshKeys.map((key) => `    - ${yamlText(key)}`).join('\n');
  return `#cloud-config
# ${MARK} for ${id}. Do not add secrets here, because cloud-init keeps copies.
hostname: ${yamlText(settings.host)}
manage_etc_hosts: true
# Replaces the default user and keeps its groups.
user:
  name: ${yamlText(settings.user)}
  shell: /bin/bash
  lock_passwd: true
  sudo: "ALL=(ALL) NOPASSWD:ALL"
  ssh_authorized_keys:
${keys}
ssh_pwauth: false
apt:
  preserve_sources_list: true
bootcmd:
  - [sh, -c, "[ ! -f ${SCRIPT} ] || sh ${SCRIPT} arm start"]
runcmd:
  - [systemctl, enable, --now, ssh]
`;
}

/** If no Wi-Fi is requested, empties a network-config left by an earlier flash. */
function networkFile({ folder }: Card, wifi: Wifi | null): PlannedFile[] {
  const path = join(folder, 'network-config');
  if (wifi !== null) return [wifiFile('network-config', networkConfig(wifi), wifi)];
  if (!existsSync(path) || !isOurs(readFileSync(path, 'utf8'))) return [];
  return [
    textFile('network-config', `# ${MARK}: no Wi-Fi\n`, 'clears the previous Wi-Fi settings'),
  ];
}

export function networkConfig({ ssid, key, country }: Wifi): string {
  const access =
    key === null ? 'auth:\n            key-management: none' : `password: ${yamlText(key)}`;
  return `# ${MARK}
network:
  version: 2
  ethernets:
    eth0:
      dhcp4: true
      dhcp6: true
      optional: true
  wifis:
    wlan0:
      dhcp4: true
      regulatory-domain: ${yamlText(country)}
      access-points:
        ${yamlText(ssid)}:
          ${access}
      optional: true
`;
}

/** Removes `ds=nocloud`, since an instance id on the kernel command line overrides meta-data. */
function cmdlineFile({ cmdline }: Card, { settings }: CardRequest): PlannedFile[] {
  const base = withoutTokens(cmdline, /^ds=nocloud/);
  const next = settings.wifi === null ? base : withRegion(base, settings.wifi.country);
  return next === cmdline
    ? []
    : [textFile('cmdline.txt', `${next}\n`, 'kernel command line with the Wi-Fi country')];
}

/**
 * A double-quoted YAML scalar. A JSON string is valid YAML except for the characters that YAML
 * considers non-printable, which are escaped here.
 */
function yamlText(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (character) => {
      return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
    },
  );
}
