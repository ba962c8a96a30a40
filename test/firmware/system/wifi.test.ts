/** The decisions of wifi.sh. test/nightly/kernel runs it against the real NetworkManager. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { networkConfig } from '../../../tools/flash/sd/cloud-init.ts';
import { keyfileText } from '../../../tools/flash/sd/first-run.ts';
import { scratchFolder } from '../../support/scratch.ts';

const SCRIPT = join(import.meta.dirname, '../../../firmware/system/guard/wifi.sh');
const scratch = scratchFolder();
const WIFI = { ssid: 'barn', key: null, country: 'DE' };

/** Answers queries in the formats of nmcli 1.52 and iw 6.9, and records every other call. */
const TOOLS = `
nmcli() {
  case $* in
    *' connection show') printf '%s\\n' 802-3-ethernet:U0:yes::wired "802-11-wireless:U1:$AUTO:$DEVICE:$NAME" ;;
    *' device status') printf '%s\\n' ethernet:eth0 wifi:wlan0 wifi-p2p:p2p-dev-wlan0 ;;
    '-g GENERAL.STATE '*) echo "$STATE" ;;
    '-g GENERAL.REASON '*) echo "$REASON" ;;
    '-g GENERAL.DEVICES '*) echo "$DEVICE" ;;
    '-g connection.interface-name '*) echo "$BOUND" ;;
    '-g 802-11-wireless.mode '*) echo "$MODE" ;;
    '-g 802-11-wireless.powersave '*) echo "$POWERSAVE" ;;
    *) echo "nmcli $*" >>changes; [ -z "$ERROR" ] || { echo "Error: $ERROR" >&2; return 4; } ;;
  esac
}
iw() {
  if [ "$3" = get ]; then echo "Power save: $SAVING"; else echo "iw $*" >>changes; fi
}
. "$0"`;

/** A Bookworm card after a failed handshake. */
const GIVEN_UP = {
  NAME: /^id=(.*)/m.exec(keyfileText(WIFI))![1]!,
  AUTO: 'yes',
  DEVICE: '',
  STATE: '30 (disconnected)',
  REASON: '0 (No reason given)',
  BOUND: '',
  MODE: 'infrastructure',
  POWERSAVE: 'default',
  SAVING: 'off',
  ERROR: '',
};
type Situation = Partial<typeof GIVEN_UP> & { settings?: string; card?: string };

const CONNECTED = { DEVICE: 'wlan0', STATE: '100 (connected)', SAVING: 'on' };
const TRIXIE = { NAME: 'netplan-wlan0-barn', BOUND: 'wlan0', card: networkConfig(WIFI) };
const ONLY_OWN = { settings: 'ROOST_WIFI=roost\n' };
const UP = 'nmcli connection up uuid U1 ifname wlan0\n';
const AWAKE = 'iw dev wlan0 set power_save off\n';

function check({ settings, card, ...state }: Situation): { changes: string; log: string } {
  const cwd = mkdtempSync(join(scratch, 'board-'));
  const files = {
    changes: '',
    'etc/default/roost-wifi': settings,
    'boot/firmware/network-config': card,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    if (text !== undefined) writeFileSync(join(cwd, path), text);
  }
  const env = { PATH: process.env.PATH, ROOST_ROOT: '.', ...GIVEN_UP, ...state };
  const log = execFileSync('sh', ['-c', TOOLS, SCRIPT], { cwd, env, encoding: 'utf8' });
  return { changes: readFileSync(join(cwd, 'changes'), 'utf8'), log };
}

test.each<[string, Situation]>([
  ['a Bookworm card', {}],
  ['a Trixie card', TRIXIE],
  [
    'a Trixie card of 0.1.0',
    {
      ...TRIXIE,
      card: '# Written by roost flash --sd; applied, and emptied after the first boot\n',
    },
  ],
  ['a network with an odd name', { ...TRIXIE, NAME: 'netplan-wlan0-a: \\c * $(iw a b c) %s' }],
  ["the owner's profile", { NAME: 'preconfigured' }],
  [
    "the owner's profile with the setting of 0.6.0",
    { NAME: 'home', settings: 'ROOST_WIFI="all"\r\n' },
  ],
  ['a Trixie card that is limited to its own profile', { ...TRIXIE, ...ONLY_OWN }],
])('reconnects %s, and turns off its power saving', (_, situation) => {
  expect(check(situation).changes).toBe(UP);
  expect(check({ ...situation, ...CONNECTED }).changes).toBe(AWAKE);
});

test.each<[string, Situation]>([
  ["the owner's profile, if limited", { NAME: 'preconfigured', card: TRIXIE.card, ...ONLY_OWN }],
  [
    "the power saving of the owner's profile, if limited",
    { NAME: 'home', ...CONNECTED, ...ONLY_OWN },
  ],
  [
    'a card from Raspberry Pi Imager, if limited',
    { ...TRIXIE, card: 'network:\n  version: 2\n', ...ONLY_OWN },
  ],
  ['a board whose owner opted out', { settings: 'ROOST_WIFI=off\n' }],
  ['a working link', { ...CONNECTED, SAVING: 'off' }],
  ['an adapter on another network', { STATE: '100 (connected)' }],
  ['an adapter that is connecting', { STATE: '50 (connecting (configuring))' }],
  ['a radio that is off', { STATE: '20 (unavailable)' }],
  ['a manual disconnect', { REASON: '39 (Device disconnected by user or client)' }],
  ['a profile without autoconnect', { AUTO: 'no' }],
  ['a profile for another adapter', { BOUND: 'wlan1' }],
  ['a hotspot', { MODE: 'ap', settings: 'ROOST_WIFI=all\n' }],
  ['power saving that the owner enabled', { ...CONNECTED, POWERSAVE: 'enable' }],
])('does not touch %s', (_, situation) => {
  expect(check(situation)).toEqual({ changes: '', log: '' });
});

test('logs changes, failures and an invalid setting', () => {
  const failing = { ERROR: 'Connection activation failed', settings: 'ROOST_WIFI=yes\n' };
  expect(check({ SAVING: 'on' }).log + check(failing).log).toMatchInlineSnapshot(`
    "reconnected wlan0 to roost-wifi
    turned off power saving on wlan0
    <4>./etc/default/roost-wifi: ROOST_WIFI must be roost, all or off; using roost
    <4>cannot connect wlan0 to roost-wifi: Connection activation failed
    "
  `);
});
