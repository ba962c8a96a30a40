/** Checks the Wi-Fi connection: its state, its signal, and power saving. */

import { ok, type Row, warn } from '../row.ts';
import { namesIn, type QueryProgram, textOf } from './files.ts';

const NET = 'sys/class/net';
/** Below this level, retries and failed handshakes become common. */
const WEAK_DBM = -75;

/** One row for each connected adapter, or a single row if none is connected. */
export function wifiRows(root: string, ask: QueryProgram): Row[] {
  const having = (entry: string): string[] =>
    namesIn(root, NET).filter((name) => namesIn(root, `${NET}/${name}`).includes(entry));
  const isUp = (name: string): boolean => textOf(root, `${NET}/${name}/operstate`) === 'up';
  const adapters = having('phy80211');
  if (adapters.length === 0) return [];
  if (adapters.some(isUp))
    return adapters.filter(isUp).map((name) => connectedRow(root, name, ask));
  const name = adapters[0]!;
  // Bridges and tunnels have no device.
  const wired = having('device').find(isUp);
  if (wired !== undefined) return [ok('wifi', `${name} is not connected, but ${wired} is`)];
  if (isBlocked(root, name)) {
    const hint = 'set the Wi-Fi country with sudo raspi-config, then run: sudo nmcli radio wifi on';
    return [warn('wifi', `${name} is switched off (rfkill)`, hint)];
  }
  const hint = `run sudo nmcli device connect ${name}, and find the cause with: sudo journalctl -u NetworkManager`;
  return [warn('wifi', `${name} is not connected`, hint)];
}

function connectedRow(root: string, name: string, ask: QueryProgram): Row {
  // An ordinary user's PATH lacks /usr/sbin on Debian.
  const iw = (...args: string[]): string =>
    ask('iw', ['dev', name, ...args]) ?? ask('/usr/sbin/iw', ['dev', name, ...args]) ?? '';
  const dbm = /signal: (-\d+)/.exec(iw('link'))?.[1] ?? kernelSignal(root, name);
  const saving = /Power save: (on|off)/.exec(iw('get', 'power_save'))?.[1];
  const detail = `${name} is connected; signal ${dbm ? `${dbm} dBm` : 'unknown'}; power saving ${saving ?? 'unknown (requires iw)'}`;
  const fixes: string[] = [];
  if (Number(dbm) < WEAK_DBM)
    fixes.push('the signal is weak, so move the access point closer or add one');
  if (saving === 'on')
    fixes.push(
      'power saving delays frames and .local lookups, so run sudo nmcli connection modify CONNECTION wifi.powersave 2 and reboot',
    );
  return fixes.length === 0 ? ok('wifi', detail) : warn('wifi', detail, fixes.join('; '));
}

/** The columns are the name, status, link quality and level. A level of -256 means no reading. */
function kernelSignal(root: string, name: string): string | undefined {
  const lines = (textOf(root, 'proc/net/wireless') ?? '').matchAll(/(\S+): +\S+ +\S+ +(-\d+)/g);
  return [...lines].find((line) => line[1] === name && line[2] !== '-256')?.[2];
}

function isBlocked(root: string, name: string): boolean {
  const phy = `${NET}/${name}/phy80211`;
  return namesIn(root, phy)
    .filter((entry) => entry.startsWith('rfkill'))
    .some((entry) => ['soft', 'hard'].some((by) => textOf(root, `${phy}/${entry}/${by}`) === '1'));
}
