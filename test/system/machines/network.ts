/** A wire between this machine and one for a test, with an address at each end. */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { until } from '../../support/until.ts';
import { must } from './must.ts';

export interface Addresses {
  /** systemd-nspawn calls its end on this machine `ve-` and this name. */
  readonly device: string;
  readonly host: string;
  readonly machine: string;
}

/** Another for each test process and name, out of 172.31.0.0/16. */
export function addressesOf(name: string): Addresses {
  const hash = createHash('sha256').update(`${process.pid} ${name}`).digest();
  const net = `172.31.${hash[0]}.${(hash[1]! & 0x3f) << 2}`.split('.').map(Number);
  const at = (last: number) => [...net.slice(0, 3), net[3]! + last].join('.');
  return { device: `r${hash.toString('hex', 2, 6)}`, host: at(1), machine: at(2) };
}

/** The kernel removes the interface of a stopped machine in the background. */
export function untilUnplugged({ device }: Addresses): Promise<unknown> {
  return until(`ve-${device} is removed`, () => !existsSync(`/sys/class/net/ve-${device}`), 60_000);
}

/** Both ends, after it has booted. */
export async function giveAddresses(
  { device, host, machine }: Addresses,
  inside: { run(commandLine: string): Promise<string> },
): Promise<void> {
  must('ip', 'address', 'replace', `${host}/30`, 'dev', `ve-${device}`);
  must('ip', 'link', 'set', `ve-${device}`, 'up');
  await inside.run(`ip address replace ${machine}/30 dev host0 && ip link set host0 up`);
}
