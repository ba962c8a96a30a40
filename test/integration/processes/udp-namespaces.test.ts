// UDP alone between hosts in network namespaces.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { Namespaces } from './namespaces.ts';
import { killAll, run } from './run.ts';
import { withSwarm } from './swarm.ts';

const MEMBERS = ['r1', 'r2', 'r3', 'p1'];
const STATION = join(import.meta.dirname, 'udp-station.ts');
const folder = scratchFolder();

function swarmOn(network: Namespaces, name: string, udp: unknown) {
  const launch = (id: string, args: readonly string[]) => run(id, network.on(id, [ROOST, ...args]));
  return { name, robots: 3, radio: JSON.stringify({ udp }), launch };
}

test('all robots charge at 10 % loss, while members change their addresses', async () => {
  const network = await Namespaces.create(MEMBERS);
  for (const [index, id] of MEMBERS.entries()) {
    // As on Debian, a host's own name is 127.0.1.1. The names never follow a move.
    const ipOf = (other: string, at: number) => (other === id ? '127.0.1.1' : `10.77.0.${at + 1}`);
    network.setHostsFile(
      id,
      MEMBERS.map((other, at) => `${ipOf(other, at)} ${other}.test`),
    );
    network.sh(id, `ip address add 10.77.0.${index + 1}/24 dev eth0`);
    network.lose(id, 10);
  }
  const move = (id: string, ip: string) =>
    network.sh(id, `ip -4 address flush dev eth0; ip address add ${ip}/24 dev eth0`);

  await withSwarm(swarmOn(network, 'udp-loss', '%id.test:7440'), async (swarm) => {
    swarm.startAll();
    await swarm.entries(2, swarm.busy, 0);

    move('p1', '10.77.0.104');
    await swarm.entries(2);

    await swarm.kill('r1');
    move('r1', '10.77.0.101');
    swarm.start('r1');
    await swarm.entries(2);

    expect(swarm.judge()).toEqual([]);
    for (const id of MEMBERS) expect(network.lost(id)).toBeGreaterThan(0);
  });
});

test('all robots charge with IPv4, IPv6 and link-local addresses that come up late', async () => {
  const network = await Namespaces.create(MEMBERS);
  const udp = {
    r1: '10.77.0.1:7440',
    r2: '[fd77::2]:7440',
    r3: '[fe80::3%eth0]:7440',
    p1: '[fd77::4]:7441',
  };
  await withSwarm(swarmOn(network, 'udp-families', udp), async (swarm) => {
    for (const id of MEMBERS) network.sh(id, 'ip link set eth0 addrgenmode none down');
    swarm.startAll();
    for (const from of MEMBERS) await swarm.line(`${from} runs`, (line) => line.from === from, 0);
    for (const [index, id] of MEMBERS.entries()) {
      const n = index + 1;
      const ips = [`10.77.0.${n}/24`, `fd77::${n}/64 nodad`, `fe80::${n}/64 nodad`];
      const add = ips.map((ip) => `ip address add ${ip} dev eth0`);
      network.sh(id, ['ip link set eth0 up', ...add].join('; '));
    }
    await swarm.entries(2);
    expect(swarm.judge()).toEqual([]);
  });
});

test('absent hosts and hanging lookups block neither the frames of present ones nor the exit', async () => {
  const network = await Namespaces.create(['r1', 'r64']);
  // r2 to r40 have addresses where no host answers. The lookups of r41 to r63 hang for a minute.
  const named = [...Array.from({ length: 40 }, (_, index) => index + 1), 64];
  const file = join(folder, 'swarm.yaml');
  const settings = {
    ...{ swarm: 'absent', zone: 'test', key: { file: 'swarm.key' } },
    radio: { udp: '%id.test:7440' },
    robots: [{ ids: 'r1..64', board: 'virtual' }],
    pads: [{ id: 'p1', board: 'virtual', guard: 'robots' }],
  };
  writeFileSync(file, JSON.stringify(settings));
  const [sender, receiver] = ['r1', 'r64'].map((id) => {
    network.setHostsFile(
      id,
      named.map((n) => `10.77.0.${n} r${n}.test`),
    );
    network.sh(id, `ip address add 10.77.0.${id.slice(1)}/24 dev eth0`);
    return run(id, network.on(id, [process.execPath, STATION, file, id]), { keepOutput: true });
  }) as [ReturnType<typeof run>, ReturnType<typeof run>];
  onTestFinished(() => killAll([sender, receiver]));

  const isThrough = () => {
    sender.send('0');
    return receiver.output().includes('0');
  };
  await until('the last name is resolved before any lookup has timed out', isThrough, 35_000);
  const numbers = Array.from({ length: 200 }, (_, index) => `${index + 1}`);
  sender.send(numbers.join(' '));
  await until('the last frame arrives', () => receiver.output().includes('200'), 30_000);
  expect(receiver.output().filter((line) => Number(line) > 0)).toEqual(numbers);

  const lookups = () => network.sh('r1', 'ss -uanH dport = :53').trim();
  expect(lookups()).not.toBe('');
  sender.send('close');
  await until('the process exits', () => !sender.isAlive(), 20_000);
  await until('no lookup is left', () => lookups() === '');
  receiver.send('close');
  await receiver.ended;
});
