// Real processes with `guard: hub`. The hub's death takes the controller and the broker with it.

import { expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { loopbackAddresses } from '../../support/udp-ports.ts';
import { stays } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

async function withHub(name: string, scenario: (swarm: Swarm) => Promise<void>): Promise<void> {
  const radio = JSON.stringify({ udp: await loopbackAddresses(['r1', 'r2', 'p1']) });
  await withSwarm({ name, robots: 2, guard: 'hub', radio, telemetry: true }, async (swarm) => {
    swarm.startAll();
    await swarm.until('doctor confirms the mandate', async () => {
      const { stdout } = await roost(['doctor', '--json', '-c', swarm.file]);
      const rows: { check: string; status: string }[] = JSON.parse(stdout).rows;
      return rows.some(({ check, status }) => check === 'without hub' && status === 'ok');
    });
    await scenario(swarm);
    const all = stays(swarm.lines());
    expect(all.filter((stay, at) => at > 0 && stay.fromMs < all[at - 1]!.untilMs)).toEqual([]);
  });
}

test('a charge outlasts the hub, both robots continue without it, and so do the hub and one robot', () =>
  withHub('hub-dies', async (swarm) => {
    const finish = swarm.holdCharge('r1');
    await swarm.until('r1 is charging', () => swarm.inside() === 'r1');
    const entry = swarm.entryOf('r1');
    await swarm.kill('p1');
    await swarm.broker.kill();
    for (let renewals = 0; renewals < 4; renewals += 1)
      await swarm.line('r1 renews', ({ event, from }) => event === 'renew' && from === 'r1');
    expect(swarm.entryOf('r1')).toBe(entry);
    finish();
    await swarm.entries(2);

    swarm.start('p1');
    // If r2 died during its own turn, the pad would stay closed.
    const finishAgain = swarm.holdCharge('r1');
    await swarm.line('r1 renews', ({ event, from }) => event === 'renew' && from === 'r1');
    await swarm.kill('r2');
    finishAgain();
    await swarm.entries(2, ['r1']);
  }));

test('a confirmed hold keeps the pad closed after the hub has died', () =>
  withHub('hub-holds', async (swarm) => {
    const command = (verb: string) => roost([verb, 'p1', '-c', swarm.file, '--patience', '60s']);
    // On a busy machine, the hub may give up waiting for a robot's confirmation.
    await swarm.until('the hold is confirmed', async () => (await command('hold')).code === 0);
    await swarm.until('the pad is free', () => swarm.inside() === null);
    await swarm.kill('p1');
    const since = swarm.mark();
    const client = await swarm.connect();
    const unreachable = new Set<string>();
    client.on('message', (topic, payload) => {
      const { waiting } = JSON.parse(payload.toString());
      if (waiting?.reason === 'pad-unreachable') unreachable.add(topic);
    });
    await client.subscribeAsync('roost/processes/robots/+/state');
    const hasEntered = () =>
      swarm.lines().some(({ event }, at) => at >= since && event === 'enter');
    await swarm.until('a robot gives up on the hub', () => unreachable.size > 0 || hasEntered());
    expect(hasEntered()).toBe(false);

    swarm.start('p1');
    await swarm.until('p1 resumes', async () => (await command('resume')).code === 0);
    await swarm.entries(1);
  }));

test('member remove warns if the swarm file still lists the robot', () =>
  withHub('hub-removes', async (swarm) => {
    const remove = ['member', 'remove', 'r1', '--yes', '-c', swarm.file, '--patience', '120s'];
    expect(await roost(remove)).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/warning: .*\br1\b/),
    });
  }));
