import { expect, test } from 'vitest';
import { setStatus, swarmOn } from '../../bin/quirky-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('resume enables a robot behind a gateway, whose state does not show yet that it is disabled', async () => {
  const { broker, roost } = await swarmOn(scratch, {});
  setStatus(broker, ['robots/r1'], 'online');
  const state = { v: 1, phase: 'working', via: 'p1' };
  broker.publish('roost/farm/robots/r1/state', JSON.stringify(state), true);
  const verbs: string[] = [];
  broker.onPublish = (topic, payload) => {
    const verb = /cmd\/(\w+)$/.exec(topic)?.[1];
    if (verb === undefined) return;
    verbs.push(verb);
    const { transaction } = JSON.parse(String(payload));
    const reply = verb === 'enable' ? { status: 'ok' } : { status: 'error', error: 'disabled' };
    broker.publish(`${topic}/reply`, JSON.stringify({ ...reply, transaction }));
  };
  expect((await roost('resume', 'r1')).code).toBe(0);
  expect(verbs).toEqual(['resume', 'enable']);
});
