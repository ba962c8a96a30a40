/** Signed commands in assembled members, directly and through a gateway. */

import { expect, test } from 'vitest';
import { commandSigner } from '../../../firmware/telemetry/index.ts';
import { type CommandPayload, receivedReply } from '../../../src/runtime/command-sender.ts';
import { Operator, topicOf } from './operator.ts';
import { type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const OPTIONS = { batteries: [90, 90], telemetry: true };

/** Returns the reply, and the payload that it answers. */
async function sendSigned(swarm: VirtualSwarm, operator: Operator, id: string, verb: string) {
  const payload = { transaction: 't', by: 'alice', reason: 'maintenance' };
  let sent: CommandPayload = payload;
  const reply = await commandSigner([swarm.config], () => {})(
    { recipient: id, topic: topicOf(id, `cmd/${verb}`), payload },
    async (attempt) => {
      sent = attempt;
      return receivedReply({ ...(await operator.command(id, verb, attempt)) });
    },
  );
  return { reply, sent };
}

test.each([
  ['a robot', 'r1', false],
  ['a pad controller', 'p1', false],
  ['a robot behind a gateway', 'r1', true],
])('%s executes only a signed hold, and no replay after a restart', async (_who, id, serial) => {
  await withSwarm({ ...OPTIONS, serial, set: ['signedCommands=[hold]'] }, async (swarm) => {
    const operator = new Operator(swarm);
    const isHeld = () =>
      swarm.status(id).phase === 'held' || ('held' in swarm.status(id) && swarm.status(id).held);
    const start = async () => {
      await swarm.startAll();
      await swarm.run(60_000);
    };
    await start();
    expect(await operator.command(id, 'hold')).toMatchObject({ code: 'signature-required' });
    expect(isHeld()).toBeFalsy();

    const { reply, sent } = await sendSigned(swarm, operator, id, 'hold');
    expect([reply, isHeld()]).toEqual([{ error: null }, true]);
    expect(await operator.command(id, 'resume')).toMatchObject({ status: 'ok' });
    expect(await operator.command(id, 'hold', sent)).toMatchObject({ code: 'replayed' });

    for (const member of swarm.members) swarm.crash(member);
    await start();
    expect(await operator.command(id, 'hold', sent)).toMatchObject({ code: 'stale-challenge' });
    expect(isHeld()).toBeFalsy();
  });
});

test('a gateway forwards only a signed park, and publishes who parked the robot', async () => {
  await withSwarm({ ...OPTIONS, serial: true, set: ['signedCommands=[park]'] }, async (swarm) => {
    const operator = new Operator(swarm);
    const parkedBy = () => operator.json(topicOf('r1', 'state')).at(-1)?.parkedBy;
    await swarm.startAll();
    await swarm.run(60_000);
    expect(await operator.command('r1', 'park')).toMatchObject({ code: 'signature-required' });
    expect((await sendSigned(swarm, operator, 'r1', 'park')).reply).toEqual({ error: null });
    await swarm.until('the state shows the parking', () => parkedBy() === 'operator');
    await operator.command('r1', 'resume');
    await swarm.until('the state shows its end', () => parkedBy() === undefined);
  });
});
