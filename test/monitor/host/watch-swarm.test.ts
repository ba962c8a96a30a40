/** How long a command waits for further retained messages. The test sets the clock. */

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { setStatus, swarmOn } from '../../bin/quirky-swarm.ts';
import { RABBITMQ } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const MEMBERS = ['robots/r1', 'robots/r2', 'pads/p1'];

/** Resolves when the broker has sent everything. r2 has the given status, or has never connected. */
async function watchWith(status: string | null, options: Parameters<typeof watchSwarm>[2]) {
  const { broker, config } = await swarmOn(scratch, RABBITMQ);
  const known = MEMBERS.filter((member) => status !== null || member !== 'robots/r2');
  setStatus(broker, known, 'online');
  if (status !== null) setStatus(broker, ['robots/r2'], status);
  for (const member of known) broker.publish(`roost/farm/${member}/state`, '{"v":1}', true);
  broker.onSubscribe = (filters) => {
    if (filters.includes('roost/farm/robots/r1/state'))
      setImmediate(() => broker.publish('end', 'x'));
  };
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const sent = Promise.withResolvers<void>();
  const watch = watchSwarm([config()], 'test', {
    ...options,
    topics: ['end'],
    take(topic) {
      if (topic === 'end') sent.resolve();
      return topic === 'end';
    },
  });
  onTestFinished(() => {
    clock.mockRestore();
    return watch.link.close();
  });
  await sent.promise;
  return { ready: watch.ready(), view: watch.view, clock };
}

test.each([
  ['all members are online', 'online', {}],
  ['an offline member needs no acknowledgement', 'offline', { ignoresAlarms: true }],
  ['the missing member is not needed', null, { members: ['r1', 'p1'] }],
])('a short silence is enough if %s', async (_, status, options) => {
  const { ready, clock } = await watchWith(status, options);
  clock.mockReturnValue(20);
  await expect(ready).resolves.toBeUndefined();
});

test.each([
  ["a member's messages", null],
  ["an offline member's acknowledgement", 'offline'],
])('the silence is long while %s may still arrive', async (_, status) => {
  const { ready, clock } = await watchWith(status, {});
  clock.mockReturnValue(399);
  expect(await Promise.race([ready, sleep(50, 'waiting')])).toBe('waiting');
  clock.mockReturnValue(400);
  await ready;
});

test('after a short silence, the view has the alarms of the retained messages', async () => {
  using _ = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  const options = { isSnapshot: true, ignoresAlarms: true };
  const { ready, view, clock } = await watchWith('offline', options);
  clock.mockReturnValue(20);
  await ready;
  expect(view().alarms).toContainEqual(expect.objectContaining({ member: 'r2' }));
});
