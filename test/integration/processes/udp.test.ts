// Real processes that talk over UDP on loopback, without a broker.

import { execFileSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { duplicateIdText } from '../../../tools/robot/identity.ts';
import { roost } from '../../bin/run-roost.ts';
import { loopbackAddresses } from '../../support/udp-ports.ts';
import { ADDED_LATE, judge } from './judge.ts';
import { logMessages, messagePattern } from './stable-text.ts';
import { steppedBoard } from './stepped-robot.ts';
import { withSwarm } from './swarm.ts';

const MEMBERS = ['r1', 'r2', 'r3', 'p1'];

function over(name: string, udp: Record<string, string>) {
  return { name, robots: 3, radio: JSON.stringify({ udp }) };
}

const portOf = (address: string) => Number(address.split(':').at(-1));

test('robots on IPv4 and IPv6 charge, listen on loopback only, and stop gracefully', async () => {
  const hosts: Record<string, string> = { r1: '127.0.0.2', r2: 'localhost' };
  const udp = await loopbackAddresses(MEMBERS, (id) => hosts[id] ?? '[::1]');
  await withSwarm(over('udp-loopback', udp), async (swarm) => {
    swarm.startAll();
    await swarm.entries(2, swarm.busy, 0);
    const sockets = execFileSync('ss', ['-uanpH'], { encoding: 'utf8' }).split('\n');
    for (const id of MEMBERS) {
      const own = sockets.filter((line) => line.includes(`pid=${swarm.process(id).pid},`));
      const bound = own.map((line) => line.split(/\s+/)[3]!);
      expect(bound).toContain(udp[id]!.replace('localhost', '127.0.0.1'));
      expect(bound.filter((address) => !/^(127\.|\[::1\])/.test(address))).toEqual([]);
    }
    for (const id of MEMBERS) swarm.process(id).signal('SIGTERM');
    for (const id of MEMBERS) expect(await swarm.process(id).ended).toMatchObject({ code: 0 });
    expect(swarm.judge()).toEqual([]);
  });
});

test('a pad waits for a port in use, and then ignores a flood of datagrams', async () => {
  const udp = await loopbackAddresses(MEMBERS);
  await withSwarm(over('udp-flood', udp), async (swarm) => {
    const port = portOf(udp.p1!);
    const squatter = createSocket('udp4').unref().bind(port, '127.0.0.1');
    await once(squatter, 'listening');
    swarm.startAll();
    await swarm.until('p1 reports it', () =>
      logMessages(swarm.process('p1').log(), 'warn').some((text) => text.includes(`${port} `)),
    );
    squatter.close();

    const outsider = createSocket('udp4').bind(0, '127.0.0.1');
    const answers: Buffer[] = [];
    outsider.on('message', (answer) => answers.push(answer));
    const flood = setInterval(() => {
      for (const bytes of [0, 1, 20, 30, 255, 260, 261, 1500, 65_507])
        outsider.send(Buffer.alloc(bytes, bytes), port, '127.0.0.1');
    }, 10);
    swarm.defer(() => {
      clearInterval(flood);
      outsider.close();
    });
    await swarm.entries(2);
    expect(answers).toEqual([]);
    expect(swarm.judge()).toEqual([]);
  });
});

test('a robot that the running members do not know is added, and a copy of it stops', async () => {
  const udp = await loopbackAddresses([...MEMBERS, 'r4', 'copy']);
  const { r4, copy, ...known } = udp;
  await withSwarm({ ...over('udp-added', known), telemetry: true }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1, swarm.busy, 0);

    const line = `  - { id: r4, added: true, board: ${steppedBoard()} }`;
    const text = readFileSync(swarm.file, 'utf8')
      .replace('pads:', `${line}\npads:`)
      .replace(JSON.stringify(known), JSON.stringify({ ...known, r4 }));
    writeFileSync(swarm.file, text);
    swarm.start('r4');
    await swarm.line('r4 has started', ({ from, event }) => from === 'r4' && event === 'boot', 0);
    const { code, stderr } = await roost(['member', 'add', 'r4', '-c', swarm.file]);
    expect(code, stderr).toBe(0);
    await swarm.entries(1, ['r4']);
    // r4 may lead by now, and the others know it only by its index.
    const lines = swarm
      .lines()
      .map((one) => (one.leader === '#4' ? { ...one, leader: 'r4' } : one));
    expect(judge(lines, { robots: swarm.busy, expectedAlarms: ADDED_LATE })).toEqual([]);

    const state = join(swarm.folder, 'copied-state');
    cpSync(join(swarm.folder, 'state/r4.state'), join(state, 'r4.state'));
    const original = swarm.process('r4');
    const twin = swarm.start('r4', { state, trace: 'copy', set: [`radio.udp.r4=${copy}`] });
    await swarm.until('the copy stops', () => !twin.isAlive());
    expect(twin.log()).toMatch(messagePattern((reason) => duplicateIdText('r4', reason)));
    await swarm.entries(1, ['r4']);
    expect(original.isAlive()).toBe(true);
  });
});

test('a key is rotated without a broker', async () => {
  const options = { ...over('udp-keys', await loopbackAddresses(MEMBERS)), key: './%id.key' };
  await withSwarm(options, async (swarm) => {
    const administrator = async (...args: string[]) => {
      const { code, stderr } = await roost(args, { cwd: swarm.folder });
      expect(code, stderr).toBe(0);
    };
    await administrator('keygen', '--master');
    for (const id of MEMBERS) await administrator('join', id, '--out', `${id}.key`);
    swarm.startAll();
    await swarm.entries(1, swarm.busy, 0);
    await administrator('rotate');
    await swarm.entries(1);
    expect(swarm.judge()).toEqual([]);
  });
});
