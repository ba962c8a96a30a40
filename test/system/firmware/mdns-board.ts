/** Builds a board's network inside new namespaces, and prints what each resolver finds for hub.local. */

import { ok } from 'node:assert';
import { execSync, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import dns from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { lookup } from '../../../firmware/mqtt/host-lookup.ts';
import { lookUpHosts } from '../../../firmware/radio/udp/lookup.ts';

ok(process.pid === 1, 'this program changes the network, so it needs its own namespaces');
const [router, address] = process.argv.slice(2) as [string, string];
const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' };
execSync(
  `set -e; mount -t tmpfs none /run; ip link set lo up
  ip link add wlan0 type veth peer name lan; ip link set wlan0 addrgenmode none
  ip address add ${address.includes(':') ? `${address}/64 nodad` : `${address}/24`} dev wlan0
  ip link set wlan0 up; ip link set lan up`,
  { env },
);
for (const [name, text] of Object.entries({
  hosts: '127.0.0.1 localhost',
  'resolv.conf': 'nameserver 127.0.0.1',
  'nsswitch.conf': 'hosts: files mdns4_minimal [NOTFOUND=return] dns',
})) {
  writeFileSync(`/run/${name}`, `${text}\n`);
  execSync(`mount --bind /run/${name} /etc/${name}`, { env });
}

const SOA_OF_LOCAL = '056c6f63616c0000060001';
const SOA_RECORD = `c00c000600010000003c0018c00cc00c${'0000003c'.repeat(5)}`;
const server = createSocket('udp4', (query, from) => {
  const question = query.toString('hex', 12, query.indexOf(0, 12) + 5);
  const answer =
    router === 'claims-local' && question === SOA_OF_LOCAL
      ? `85800001000100000000${question}${SOA_RECORD}`
      : `81830001000000000000${question}`;
  server.send([query.subarray(0, 2), Buffer.from(answer, 'hex')], from.port, from.address);
}).bind(53, '127.0.0.1');

writeFileSync(
  '/run/avahi.conf',
  '[server]\nhost-name=hub\nallow-interfaces=wlan0\nenable-dbus=no\n',
);
const options = ['--no-drop-root', '--no-chroot', '--no-rlimits', '-f', '/run/avahi.conf'];
for await (const line of createInterface(spawn('avahi-daemon', options, { env }).stderr))
  if (line.includes('startup complete')) break;

const system = await dns.lookup('hub.local').then(Boolean, () => false);
const broker = await new Promise((done) => lookup('hub.local', {}, (_, found) => done(found)));
const peer = await new Promise((done) => lookUpHosts(['hub.local'], (_, found) => done(found)));
console.log(JSON.stringify({ system, broker, peer }));
process.exit();
