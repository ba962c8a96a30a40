/** Robots with a serial radio and no network, for which the pad is the gateway or the repeater. */

import { describe, expect, test } from 'vitest';
import { vdaTopics } from '../../../firmware/telemetry/vda5050/topics.ts';
import { isControllerFence } from '../../../src/protocol/index.ts';
import type { TraceLine } from '../../integration/processes/judge.ts';
import { problemsOf } from '../telemetry/vda5050/official.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

/** A charge takes 15 s. */
const SERIAL = { batteries: [38, 46, 54], speed: 120, serial: true };

describe('a gateway', () => {
  const GATEWAY = { ...SERIAL, telemetry: true };

  test('publishes the state and the events of the robots, and forwards commands', async () => {
    await withSwarm(GATEWAY, async (swarm) => {
      const operator = new Operator(swarm);
      await swarm.startAll();
      await swarm.eachEnters();
      await swarm.run(MINUTE_MS);

      for (const id of swarm.members) expect(operator.availability(id)).toBe('online');
      for (const id of swarm.robots) {
        expect(operator.json(topicOf(id, 'state')).at(-1)).toMatchObject({ v: 1, id, via: 'p1' });
        expect(operator.json(topicOf(id, 'event'))).toContainEqual(
          expect.objectContaining({ event: 'enter', from: id, via: 'p1' }),
        );
      }
      const reply = await operator.command('r1', 'hold', { transaction: 't1' });
      expect(reply).toMatchObject({ status: 'ok', transaction: 't1' });

      swarm.crash('p1');
      await swarm.until('the broker reports all members offline', () =>
        swarm.members.every((id) => operator.availability(id) === 'offline'),
      );
    });
  });

  test('publishes a valid VDA 5050 feed for a robot, which breaks when the gateway crashes', async () => {
    await withSwarm({ ...GATEWAY, set: ['telemetry.vda5050="3.0"'] }, async (swarm) => {
      const topics = vdaTopics('3.0', 'virtual', 'r2');
      const operator = new Operator(swarm, [topics.connection, topics.state]);
      const connectionStates = () =>
        operator.json(topics.connection).map(({ connectionState }) => connectionState);
      await swarm.startAll();
      await swarm.eachEnters();
      expect(connectionStates()).toEqual(['ONLINE']);
      expect(operator.json(topics.state)[0]?.information).toContainEqual({
        infoType: 'gateway',
        infoLevel: 'DEBUG',
        infoDescriptor: 'p1',
        infoReferences: [],
      });

      swarm.crash('p1');
      await swarm.run(1000);
      expect(connectionStates()).toEqual(['ONLINE', 'CONNECTION_BROKEN']);
      for (const name of ['connection', 'state'] as const)
        for (const message of operator.json(topics[name]))
          expect(problemsOf('3.0', name, message)).toEqual([]);
    });
  });
});

describe('robots that hear only the pad', () => {
  function isolateRobots({ channel }: VirtualSwarm): void {
    channel!.cut('r1', 'r2');
    channel!.cut('r1', 'r3');
    channel!.cut('r2', 'r3');
  }

  const isControllerToken = ({ fence }: TraceLine) =>
    isControllerFence({ epoch: fence![0], counter: fence![1] });

  test('elect a leader if the pad repeats their frames, and another after it crashes', async () => {
    await withSwarm({ ...SERIAL, repeater: true }, async (swarm) => {
      isolateRobots(swarm);
      await swarm.startAll();
      await swarm.leads('r3');
      await swarm.eachEnters();
      // A robot that crashes during its turn closes the pad.
      await swarm.nextCharge(['r1', 'r2']);
      swarm.crash('r3');
      await swarm.leads('r2');
      await swarm.eachEnters(['r1', 'r2']);
      expect(swarm.lines({ event: 'enter' }).filter(isControllerToken)).toEqual([]);
    });
  });

  test('elect no leader otherwise, and charge only with tokens from the controller', async () => {
    await withSwarm({ ...SERIAL, expectedAlarms: ['no-majority'] }, async (swarm) => {
      isolateRobots(swarm);
      await swarm.startAll();
      await swarm.eachEnters();
      expect(swarm.leader()).toBeNull();
      expect(swarm.lines({ event: 'enter' }).filter((line) => !isControllerToken(line))).toEqual(
        [],
      );
    });
  });
});
