import { expect, test } from 'vitest';
import { setStatus, swarmOn } from '../../bin/quirky-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

const DISABLED = { status: 'error', error: 'r1 is disabled' };
const UNSIGNED = { status: 'error', error: 'resume must be signed', code: 'signature-required' };

// In each case, the robot's state shows nothing of a `disable`, as when it is late on a radio.
test.each([
  ['accepts it', { status: 'ok' }, ['resume'], true],
  ['is disabled', DISABLED, ['resume', 'enable'], true],
  ['refuses the signature', UNSIGNED, ['resume'], false],
])('resume of a robot that %s', async (_, answer, expected, isDone) => {
  const { broker, roost } = await swarmOn(scratch, {});
  setStatus(broker, ['robots/r1'], 'online');
  broker.publish('roost/farm/robots/r1/state', JSON.stringify({ v: 1, phase: 'working' }), true);
  const verbs: string[] = [];
  broker.onPublish = (topic, payload) => {
    const verb = /cmd\/(\w+)$/.exec(topic)?.[1];
    if (verb === undefined) return;
    verbs.push(verb);
    const { transaction } = JSON.parse(String(payload));
    const reply = verb === 'enable' ? { status: 'ok' } : answer;
    broker.publish(`${topic}/reply`, JSON.stringify({ ...reply, transaction }));
  };
  expect((await roost('resume', 'r1')).code === 0).toBe(isDone);
  expect(verbs).toEqual(expected);
});
