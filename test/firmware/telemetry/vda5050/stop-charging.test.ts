/** What `stopCharging` withdraws, and the parking actions, with real members in virtual time. */

import { describe, expect, test } from 'vitest';
import type { VdaVersion } from '../../../../firmware/settings/swarm-config.ts';
import { dialectOf } from '../../../../firmware/telemetry/vda5050/dialect.ts';
import { vdaTopics } from '../../../../firmware/telemetry/vda5050/topics.ts';
import { inCampaign, sampled } from '../../../support/campaign.ts';
import { Operator } from '../../member/operator.ts';
import { MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from '../../member/virtual-swarm.ts';
import { actionsMessage } from './fleet-tool.ts';

type State = Record<string, { actionId: string; actionStatus: string }[]>;

/** A fleet tool for r2. */
function fleetTool(swarm: VirtualSwarm, version: VdaVersion) {
  const topics = vdaTopics(version, 'virtual', 'r2', 'agv-%id');
  const operator = new Operator(swarm, [topics.state]);
  const link = swarm.broker.openLink('tool', {
    url: '',
    clientName: 'tool',
    backlogBytes: 0,
    topics: [],
    onUp() {},
    onDown() {},
    onMessage() {},
  });
  const statuses = () => {
    const state = operator.json<State>(topics.state).at(-1);
    const actions = state?.[dialectOf(version).instantActionStates] ?? [];
    return Object.fromEntries(actions.map((one) => [one.actionId, one.actionStatus]));
  };
  return {
    operator,
    statuses,
    send(actions: Record<string, string>): void {
      const text = JSON.stringify(actionsMessage(version, 'agv-r2', actions));
      link.publish(Buffer.from(topics.instantActions), Buffer.from(text), false);
    },
    sees: (phase: string) =>
      swarm.until(`the tool sees ${phase}`, () =>
        Boolean(operator.received(topics.state).at(-1)?.includes(`:"${phase}"`)),
      ),
    ended: (id: string) =>
      swarm.until(`${id} ends`, () => ['FINISHED', 'FAILED'].includes(statuses()[id] ?? '')),
  };
}

sampled(describe).each([
  ['2.1', 'directly', false],
  ['3.0', 'behind a gateway', true],
] as const)('VDA 5050 %s, %s', (version, _, serial) => {
  /** At 30 %, r1 occupies the pad; at 90 % the pad stays free. */
  function scenario(
    batteries: readonly [r1: number, r2: number],
    body: (swarm: VirtualSwarm, tool: ReturnType<typeof fleetTool>) => Promise<void>,
  ) {
    const set = [`telemetry.vda5050="${version}"`, 'telemetry.vda5050SerialNumber=agv-%id'];
    return withSwarm(
      { batteries: [...batteries, 100], serial, telemetry: true, set },
      async (swarm) => {
        const tool = fleetTool(swarm, version);
        for (const id of ['p1', 'r1', 'r3']) await swarm.start(id);
        if (batteries[0] < 35) await swarm.nextCharge(['r1']);
        await swarm.start('r2');
        await tool.sees('AUTOMATIC');
        await body(swarm, tool);
      },
    );
  }

  test('startParking parks the robot, and stopParking resumes it unless it is on hold', () =>
    scenario([30, 90], async (swarm, tool) => {
      const act = async (id: string, type: string) => {
        tool.send({ [id]: type });
        await tool.ended(id);
        return [tool.statuses()[id], 'parkedBy' in swarm.status('r2')];
      };
      expect(await act('a', 'startParking')).toEqual(['FINISHED', true]);
      await tool.sees('operator');
      expect(await act('b', 'stopParking')).toEqual(['FINISHED', false]);
      await act('c', 'startParking');
      await tool.operator.command('r2', 'hold');
      await tool.sees('hold');
      expect(await act('d', 'stopParking')).toEqual(['FAILED', true]);
    }));

  test.each([
    ['waiting', 30],
    ['approaching', 90],
  ])('stopCharging withdraws startCharging from a robot that is %s', async (phase, r1) => {
    await scenario([r1, 70], async (swarm, tool) => {
      tool.send({ start: 'startCharging' });
      await tool.sees(phase);
      tool.send({ stop: 'stopCharging' });
      await tool.ended('stop');
      expect(tool.statuses()).toEqual({ start: 'FAILED', stop: 'FINISHED' });
      if (phase === 'waiting') await tool.operator.command('r1', 'release');
      await swarm.run(2 * MINUTE_MS);
      expect(swarm.status('r2')).toMatchObject({ phase: 'working' });
      expect(swarm.lines({ from: 'r2', phase: 'charging' })).toEqual([]);
    });
  });

  // This one runs through a whole charge.
  inCampaign(() => {
    test('a robot that is docking turns back even with a low battery, and asks again', async () => {
      await scenario([90, 30], async (swarm, tool) => {
        await tool.sees('approaching');
        const since = swarm.mark();
        tool.send({ stop: 'stopCharging' });
        await tool.ended('stop');
        expect(swarm.lines({ from: 'r2', event: 'exit' }, since)).toMatchObject([
          { reason: 'released' },
        ]);
        expect(tool.statuses()).toEqual({ stop: 'FINISHED' });
        // The action ends with the turn that it stopped, not with the next one.
        expect(swarm.lines({ from: 'r2', phase: 'leaving' }, since)).toHaveLength(1);
        await swarm.line({ from: 'r2', phase: 'charging' }, since);
      });
    });
  });

  test('a robot that is waiting with a low battery keeps its turn', async () => {
    await scenario([30, 30], async (swarm, tool) => {
      await tool.sees('waiting');
      const since = swarm.mark();
      tool.send({ stop1: 'stopCharging', start: 'startCharging', stop2: 'stopCharging' });
      await tool.ended('stop2');
      expect(tool.statuses()).toEqual({ stop1: 'FAILED', start: 'RUNNING', stop2: 'FAILED' });
      await tool.operator.command('r1', 'release');
      await tool.ended('start');
      expect(tool.statuses().start).toBe('FINISHED');
      const phases = swarm.lines({ from: 'r2', event: 'body' }, since).map((line) => line.phase);
      expect(phases.filter((one) => one === 'working' || one === 'leaving')).toEqual([]);
    });
  });

  test("an operator's charge command stays queued", async () => {
    await scenario([30, 70], async (swarm, tool) => {
      await tool.operator.command('r2', 'charge');
      await tool.sees('waiting');
      tool.send({ stop: 'stopCharging' });
      await tool.ended('stop');
      expect(tool.statuses()).toEqual({ stop: 'FAILED' });
      expect(swarm.status('r2')).toMatchObject({ phase: 'waiting' });
    });
  });

  test('the last of several actions in one message wins', async () => {
    await scenario([30, 70], async (swarm, tool) => {
      tool.send({ a1: 'startCharging' });
      await tool.sees('waiting');
      tool.send({ a2: 'stopCharging', a3: 'startCharging' });
      await swarm.run(30 * SECOND_MS);
      expect(tool.statuses()).toEqual({ a1: 'FAILED', a2: 'FINISHED', a3: 'RUNNING' });
      expect(swarm.status('r2')).toMatchObject({ phase: 'waiting' });
      tool.send({ a4: 'stopCharging', a5: 'startCharging', a6: 'stopCharging' });
      await swarm.run(30 * SECOND_MS);
      expect(tool.statuses()).toMatchObject({ a4: 'FINISHED', a5: 'FAILED', a6: 'FINISHED' });
      expect(swarm.status('r2')).toMatchObject({ phase: 'working' });
    });
  });
});
