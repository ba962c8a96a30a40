/** Everything that Roost asks of a broker, in one run of real members and commands. */

import { appendFileSync } from 'node:fs';
import { connectAsync } from 'mqtt';
import { expect } from 'vitest';
import {
  availabilityTopic,
  stateTopic,
  vdaRetainedTopics,
} from '../../../firmware/telemetry/index.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { roost } from '../../bin/run-roost.ts';
import { FleetTool } from '../../firmware/telemetry/vda5050/fleet-tool.ts';
import { PATIENT, type Swarm, withSwarm } from '../processes/swarm.ts';

const SWARM = 'processes';
const SETTING = 'vda5050SerialNumber';
const TEMPLATE = '%swarm_%id';

interface Broker {
  readonly name: string;
  readonly url: string;
  /** The broker passes a dot in a topic unchanged, so the default serial number works. */
  readonly supportsDots: boolean;
}

export async function runBrokerScenario({ name, url, supportsDots }: Broker): Promise<void> {
  const radio = `{ mqtt: "${url}" }`;
  const options = { name, radio, robots: 3, tireless: ['r3'], chargeMs: 900, timing: PATIENT };
  await withSwarm(options, async (swarm) => {
    const telemetry = `{ mqtt: "${url}", vda5050: "2.1", ${SETTING}: "${TEMPLATE}" }`;
    appendFileSync(swarm.file, `telemetry: ${telemetry}\n`);
    const command = async (...args: string[]) => {
      const { code, stdout, stderr } = await roost([...args, '-c', swarm.file]);
      expect(code, `roost ${args.join(' ')}: ${stdout}${stderr}`).toBe(0);
      return stdout;
    };
    /** Each `top` is a new client, so it depends on retained messages. */
    const topShows = (what: string, holds: (view: SwarmView) => boolean) =>
      swarm.until(`top shows ${what}`, async () =>
        holds(JSON.parse(await command('top', '--json'))),
      );

    // All robots that need a charge get one.
    const tool = await FleetTool.start(url, '2.1', SWARM, 'r3', TEMPLATE);
    swarm.defer(() => tool.close());
    swarm.startAll();
    await swarm.entries(1);
    await topShows('all members online', ({ robots, pads }) =>
      swarm.members.every((id) => (robots[id] ?? pads[id])?.online === true),
    );

    // Commands and instant actions reach a robot, and their results come back.
    await command('hold', 'r3');
    await topShows('the hold', ({ robots }) => robots.r3!.held);
    await swarm.until('the fleet tool sees r3', () => tool.states.length > 0);
    await tool.act({ a1: 'stateRequest' });
    await swarm.until('the action finishes', () => tool.actions.a1 === 'FINISHED');

    // doctor reports a problem with the serial number only if there is one.
    const complaints = (text: string) => text.split('\n').filter((line) => line.includes(SETTING));
    expect(complaints(await command('doctor'))).toEqual([]);
    const dotted = `telemetry.${SETTING}="%swarm.%id"`;
    const { stdout } = await roost(['doctor', '-c', swarm.file, '--set', dotted]);
    expect(complaints(stdout).length > 0, stdout).toBe(!supportsDots);

    // Last wills reach current subscribers, and do not leave a later one with a stale `online`.
    const client = await connectAsync(url);
    swarm.defer(() => client.endAsync(true));
    let availability = '';
    client.on('message', (_, payload) => {
      availability = payload.toString();
    });
    await client.subscribeAsync(availabilityTopic({ swarm: SWARM, kind: 'robots', id: 'r3' }));
    await swarm.kill('r3');
    await swarm.until('the last will arrives', () => availability === 'offline');
    await swarm.until('the feed breaks', () => tool.connectionStates.at(-1) === 'CONNECTIONBROKEN');
    await topShows('r3 offline', ({ robots }) => robots.r3!.online === false);
    expect(tool.problems).toEqual([]);

    const running = swarm.members.filter((id) => id !== 'r3');
    const { stopped, absent } = JSON.parse(await command('shutdown', '--json'));
    expect([stopped.toSorted(), absent]).toEqual([running.toSorted(), ['r3']]);
    for (const id of running)
      expect(await swarm.process(id).ended).toEqual({ code: 0, signal: null });

    expect(await retainedTopics(swarm, url)).toContain(`uagv/v2/roost/${SWARM}_r1/connection`);
    await command('clean', '--all');
    await swarm.until('nothing is retained', async () => {
      return (await retainedTopics(swarm, url)).length === 0;
    });
    expect(swarm.judge({ expectedAlarms: ['no-majority'] })).toEqual([]);
  });
}

/** Subscribes to each topic by name, since not every broker serves retained messages to wildcards. */
async function retainedTopics({ members }: Swarm, url: string): Promise<string[]> {
  const topics = members.flatMap((id) => {
    const owner = { swarm: SWARM, kind: id === 'p1' ? 'pads' : 'robots', id } as const;
    const feed = vdaRetainedTopics(SWARM, id, TEMPLATE).filter((topic) => !topic.includes('.'));
    return [availabilityTopic(owner), stateTopic(owner), ...feed];
  });
  const client = await connectAsync(url);
  const found: string[] = [];
  const end = Promise.withResolvers<void>();
  // A message of this client marks the end of the retained ones.
  const marker = `marker/${client.options.clientId}`;
  client.on('message', (topic, payload) => {
    if (topic === marker) end.resolve();
    else if (payload.length > 0) found.push(topic);
  });
  for (const topic of [...topics, marker]) await client.subscribeAsync(topic);
  await client.publishAsync(marker, 'end');
  await end.promise;
  await client.endAsync();
  return found;
}
