/** Real processes with two links, of which one is killed, frozen or misconfigured. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linkConnectedText } from '../../../firmware/member/member-radio.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { brokerLink, SERIAL_LINK, serialLink, udpLink } from './breakable-links.ts';
import type { TraceLine } from './judge.ts';
import { killAll, run } from './run.ts';
import { logMessages } from './stable-text.ts';
import { steppedBoard } from './stepped-robot.ts';
import { type Launch, monoMs, roost, type Swarm, withSwarm } from './swarm.ts';

const LAN = { profile: 'lan, slotMs: 150, retryMs: 400, beatMs: 800', leaseMs: 8000 };
/** This is the profile's own lease, which leaves time to repeat a renewal on a slow radio. */
const HC12 = { profile: 'hc12', leaseMs: 15_000 };

const SETUPS = {
  'two brokers': { open: brokerLink, ...LAN },
  'a broker and UDP': { open: udpLink, ...LAN },
  'a broker and a serial radio': { open: serialLink, ...HC12 },
};

/** Starts a member with a health file next to its swarm file. */
const launch: Launch = (id, args) => {
  const health = join(args[args.indexOf('-c') + 1]!, `../${id}.health`);
  return run(id, ['env', `ROOST_HEALTH=${health}`, ROOST, ...args]);
};

/** Waits until the pad's health file lists these links as lost, and one warning names them all. */
function padLoses(swarm: Swarm, ...names: string[]): Promise<void> {
  const namesAll = (text: string) => names.every((name) => text.includes(name));
  return swarm.until(`p1 loses ${names.join()}`, () => {
    const health = readFileSync(join(swarm.folder, 'p1.health'), 'utf8');
    const lost = /^lostlinks=.*/m.exec(health)?.[0] ?? '';
    return namesAll(lost) && logMessages(swarm.process('p1').log(), 'warn').some(namesAll);
  });
}

const CASES = Object.entries(SETUPS).flatMap(([setup, links]) =>
  [0, 1].map((index) => ({ setup, ...links, index, which: ['first', 'second'][index] })),
);

/** Starts an outage during a charge, and returns once it has outlasted the lease and a hand-over. */
async function chargesThrough(swarm: Swarm, leaseMs: number, fail: () => unknown): Promise<void> {
  const isCharging = ({ event, phase }: TraceLine) => event === 'body' && phase === 'charging';
  await swarm.line('a robot charges', isCharging);
  const since = swarm.mark();
  await fail();
  const failedMs = monoMs();
  const isLater = ({ event, mono }: TraceLine) => event === 'enter' && mono > failedMs;
  await swarm.line('another entry', isLater, since);
  const isRenewal = ({ event, mono }: TraceLine) => event === 'renew' && mono > failedMs + leaseMs;
  await swarm.line('a lease is renewed after the outage has outlasted it', isRenewal, since);
}

test.concurrent.each(CASES)(
  'with $setup, no charge is interrupted when the $which link is frozen or killed',
  async ({ open, index, profile, leaseMs }) => {
    const isSerial = open === serialLink;
    const options = {
      robots: 3,
      // A charge takes longer than the lease, and another robot is always waiting.
      chargeMs: leaseMs + 2000,
      battery: () => 34,
      traceFrames: true,
      launch,
      name: `redundancy-${open.name}-${index}`,
      timing: `{ profile: ${profile}, leaseMs: ${leaseMs}, dockedLeaseMs: ${leaseMs} }`,
      // Each member gets its links from --set. Only `roost ether` uses this entry.
      radio: `[{ mqtt: "mqtt://127.0.0.1:${await freePort()}" }${isSerial ? `, ${SERIAL_LINK}` : ''}]`,
    };
    await withSwarm(options, async (swarm) => {
      const links = [await brokerLink(swarm), await open(swarm)];
      const link = links[index]!;
      for (const id of swarm.members)
        swarm.start(id, { set: [`radio=[${links.map((one) => one.entry(id)).join(', ')}]`] });
      const allConnected = (id: string) =>
        links.every(({ name }) => swarm.process(id).log().includes(linkConnectedText(name)));
      await swarm.until('all links connect', () => swarm.members.every(allConnected));

      await chargesThrough(swarm, leaseMs, () => link.freeze());
      const thawed = swarm.mark();
      link.thaw();
      await chargesThrough(swarm, leaseMs, () => link.kill());
      await padLoses(swarm, link.name);

      const lines = swarm.lines();
      expect(lines.filter(({ event, reason }) => event === 'exit' && reason !== 'done')).toEqual(
        [],
      );
      expect(lines.slice(thawed).filter(({ reason }) => reason === 'replayed')).toEqual([]);
      expect(swarm.members.filter((id) => !swarm.process(id).isAlive())).toEqual([]);
      expect(swarm.judge({ robots: [] })).toEqual([]);
    });
  },
);

test.concurrent('a refused password, a missing device and a frozen broker stop no charge, key rotation or shutdown', async () => {
  const options = { name: 'redundancy-broken', robots: 2, key: './%id.key', launch };
  const timing = '{ profile: hc12, leaseMs: 6000 }';
  await withSwarm({ ...options, timing }, async (swarm) => {
    const secured = await startMosquitto({ users: { roost: 'right' } });
    swarm.defer(() => secured.dispose());
    const frozen = await brokerLink(swarm);
    frozen.freeze();
    const refused = `{ mqtt: "${secured.url.replace('//', '//roost:mistyped@')}" }`;
    const working = `{ mqtt: "${swarm.broker.url}" }`;
    const radio = `radio: [${frozen.entry('')}, ${refused}, ${SERIAL_LINK}, ${working}]`;
    writeFileSync(swarm.file, readFileSync(swarm.file, 'utf8').replace(/^radio: .*$/m, radio));
    const administrator = async (...args: string[]) => {
      const command = run('administrator', ['env', '-C', swarm.folder, ROOST, ...args]);
      expect((await command.ended).code, command.log()).toBe(0);
    };
    await administrator('keygen', '--master');
    for (const id of swarm.members) await administrator('join', id, '--out', `${id}.key`);

    swarm.startAll();
    await swarm.entries(1, swarm.busy, 0);
    await administrator('rotate');
    await swarm.entries(1);
    const pad = swarm.process('p1');
    await padLoses(swarm, frozen.name, `:${secured.port}`, 'serial');
    expect(pad.log()).not.toContain('mistyped');
    expect(swarm.judge()).toEqual([]);

    for (const id of swarm.members) swarm.process(id).signal('SIGTERM');
    for (const id of swarm.members) expect((await swarm.process(id).ended).code).toBe(0);
  });
});

test.concurrent('identical robots claim their slots while the first broker is dead', async () => {
  await withSwarm({ name: 'redundancy-slots', robots: 2 }, async (swarm) => {
    const dead = `{ mqtt: "mqtt://127.0.0.1:${await freePort()}" }`;
    const set = [
      `radio=[${dead}, { mqtt: "${swarm.broker.url}" }]`,
      `robots={ count: 2, board: ${steppedBoard()} }`,
    ];
    swarm.start('p1', { set });
    for (const board of ['a', 'b']) {
      const options = [...set, `state=./${board}`].flatMap((one) => ['--set', one]);
      const robot = roost(board, ['robot', '-c', swarm.file, ...options]);
      swarm.defer(() => killAll([robot]));
    }
    for (const id of ['robot-1', 'robot-2'])
      await swarm.line(
        `${id} is admitted`,
        (line) => line.event === 'admit' && line.robot === id,
        0,
      );
  });
});
