/** Real members in virtual time: what owners see of a pad with `guard: hub`. */
import { expect, test } from 'vitest';
import { defaultReplyTimeout } from '../../../monitor/host/reply-timeout.ts';
import { shownStateOf } from '../../../tools/client/zone-states.ts';
import { mandateRow } from '../../../tools/doctor/mandate.ts';
import { Operator } from '../../firmware/member/operator.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from '../../firmware/member/virtual-swarm.ts';
import { Watcher } from './watcher.ts';

const OPTIONS = {
  batteries: [90, 95],
  guard: 'hub',
  telemetry: true,
  expectedAlarms: [/./],
} as const;

function doctor(swarm: VirtualSwarm, running = swarm.robots): string {
  const states = running.map((id) => [id, shownStateOf(swarm.status(id))] as const);
  const { status, detail } = mandateRow(swarm.config.roster, new Map(states));
  return `${status}: ${detail}`;
}

test('a robot’s state has no lease, from which earlier monitors infer a pad without a controller', () =>
  withSwarm(OPTIONS, async (swarm) => {
    await swarm.startAll();
    await swarm.run(MINUTE_MS);
    expect(Object.keys(swarm.status('r1').pads[0]!)).not.toContain('lease');
    expect(swarm.status('p1').pads[0]).toMatchObject({ lease: null });
  }));

test('doctor reports whether the robots could admit without the hub', () =>
  withSwarm(OPTIONS, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.run(MINUTE_MS);
    expect(doctor(swarm)).toMatch(/^ok/);
    expect(doctor(swarm, ['r1'])).toMatch(/^warn.*not all robots are running \(r2\)/);
    await operator.command('p1', 'hold');
    expect(doctor(swarm)).toMatch(/^warn.*has not given its mandate to r1, r2/);
    await operator.command('p1', 'resume');
    swarm.crash('r2');
    await swarm.start('r2', ['pads.0.guard=controller']);
    await swarm.run(MINUTE_MS);
    expect(doctor(swarm)).toMatch(/^warn.*not in effect on r2/);
  }));

test('the alarm for an offline controller says that charging continues only while it does', () =>
  withSwarm(OPTIONS, async (swarm) => {
    const watcher = new Watcher(swarm);
    await swarm.startAll();
    await swarm.run(MINUTE_MS);
    expect(watcher.roots).toEqual([]);
    swarm.crash('p1');
    await swarm.run(MINUTE_MS);
    expect(watcher.alarms).toContain('Charging continues at p1');
    swarm.crash('r2');
    await swarm.run(MINUTE_MS);
    expect(watcher.alarms).not.toContain('Charging continues');
    expect(watcher.alarms).toContain('no robot can start a charge');
  }));

test.each(['lan', 'lora-sf7'])(
  'with the timing %s, clients wait long enough to learn that no robot has confirmed a hold',
  async (timing) => {
    await withSwarm({ ...OPTIONS, set: [`timing=${timing}`] }, async (swarm) => {
      const operator = new Operator(swarm);
      await swarm.startAll();
      await swarm.until('the mandate', () => doctor(swarm).startsWith('ok'));
      for (const id of swarm.robots) swarm.crash(id);
      const sentMs = swarm.nowMs;
      expect(await operator.command('p1', 'hold')).toMatchObject({ status: 'error' });
      expect(swarm.nowMs - sentMs).toBeLessThan(defaultReplyTimeout([swarm.config]));
    });
  },
);

test('over a serial radio, a gateway forwards a hold and its confirmation', () =>
  withSwarm({ ...OPTIONS, serial: true, set: ['telemetry.gateway=r1'] }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.until('the mandate', () => doctor(swarm).startsWith('ok'));
    await swarm.run(MINUTE_MS);
    expect(await operator.command('p1', 'hold')).toMatchObject({ status: 'ok' });
    expect(doctor(swarm)).toMatch(/^warn/);
  }));
