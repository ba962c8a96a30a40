/** The messages of `roost clean`. */

import { expect, test } from 'vitest';
import { normalize } from '../../support/messages.ts';
import { type Quirks, QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

/** Returns a function that runs `roost clean`, and returns its output and exit code. */
async function brokerWith(retained: Record<string, string>, quirks: Quirks = {}) {
  const broker = await QuirkyBroker.start(quirks);
  for (const [topic, payload] of Object.entries(retained))
    broker.publish(`roost/farm/${topic}`, payload, true);
  const mqtt = broker.url;
  const { roost } = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt } });
  return async (...args: string[]) => {
    const { code, stdout, stderr } = await roost('clean', ...args);
    return normalize(`${stdout}${stderr}exit ${code}`);
  };
}

test('lists each topic with its reason, and reports when nothing is left', async () => {
  const clean = await brokerWith({ 'robots/r9/state': '{}' });
  expect(await clean('--dry-run')).toMatchInlineSnapshot(`
    "would clear roost/farm/robots/r9/state (not in the swarm file)
    exit 0"
  `);
  expect(await clean()).toMatchInlineSnapshot(`
    "cleared roost/farm/robots/r9/state (not in the swarm file)
    exit 0"
  `);
  expect(await clean()).toMatchInlineSnapshot(`
    "roost: nothing to clear for swarm farm on mqtt://127.0.0.1:<port>
    exit 0"
  `);
});

test('names the online members that prevent cleaning', async () => {
  const clean = await brokerWith({
    'robots/r1/availability': 'online',
    'robots/r9/availability': 'online',
  });
  expect(await clean()).toMatchInlineSnapshot(`
    "roost: nothing was cleared, because these members that are not in swarm.yaml are online: r9; stop them first, use the latest swarm file, or use --force to clear their messages anyway
    exit 3"
  `);
  expect(await clean('--all')).toMatchInlineSnapshot(`
    "roost: nothing was cleared, because these members are online: r1, r9; stop them first, or use --force to clear their messages anyway
    exit 3"
  `);
});

test('names the topics that the broker refuses to clear', async () => {
  const topic = 'robots/r9/state';
  const clean = await brokerWith({ [topic]: '{}' }, { forbidden: new RegExp(topic) });
  expect(await clean()).toMatchInlineSnapshot(`
    "roost: cannot clear roost/farm/robots/r9/state on mqtt://127.0.0.1:<port>; allow this user to publish to these topics
    exit 4"
  `);
});

test('exits with 3 if the swarm has no telemetry broker', async () => {
  const { roost } = linkSwarm(scratch, { mqtt: 'mqtt://127.0.0.1' });
  const { code, stdout, stderr } = await roost('clean');
  expect([code, stdout]).toEqual([3, '']);
  expect(stderr).toMatchInlineSnapshot(`
    "roost: swarm.yaml has no telemetry broker, so there is nothing to clean; to clean a broker that you used before, run: roost clean --set telemetry.mqtt=mqtt://HOST
    "
  `);
});
