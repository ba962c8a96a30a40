/** The charging settings reach the role of a running robot, and survive in its trace. */

import { expect, test } from 'vitest';
import { validateIncarnation, validateInput } from '../../../sim/replay/shapes.ts';
import { ScriptedProgram } from './scripted-program.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };

test.each<[string, string[], object]>([
  ['the scaled default', [], { settleMs: 10 }],
  [
    'the values that are set',
    ['charging.approachMs=90000', 'charging.settleMs=40'],
    { approachMs: 90_000, settleMs: 40 },
  ],
])('a virtual robot and its replay start with %s', async (_what, set, times) => {
  await withSwarm({ batteries: [60], speed: 300, traceFrames: true, set }, async (swarm) => {
    await swarm.startAll();
    const incarnation = await swarm.line({ event: 'life', from: 'r1' });
    expect(validateIncarnation(incarnation)).toHaveProperty('value.charging', {
      ...LEVELS,
      ...times,
    });
  });
});

/** The battery level at which r1 next leaves the pad. */
async function nextChargeEndsAt(swarm: VirtualSwarm): Promise<unknown> {
  return (await swarm.line({ event: 'body', from: 'r1', phase: 'leaving' })).battery;
}

test('the schedule applies from the wall clock, also after a restart', async () => {
  // The wall clock starts at midnight UTC. One cycle of work and charge takes about 3 minutes.
  const set = [
    'charging.timeZone=Europe/Berlin',
    'charging.schedule=[{ from: "01:00", to: "01:10", chargeTo: 100 }]',
  ];
  await withSwarm({ batteries: [36], speed: 40, set }, async (swarm) => {
    await swarm.startAll();
    expect(await nextChargeEndsAt(swarm)).toBe(100);
    swarm.stop('r1', 'SIGTERM');
    await swarm.stopped('r1');
    await swarm.start('r1');
    expect(await nextChargeEndsAt(swarm)).toBe(100);
    await swarm.run(10 * MINUTE_MS);
    expect(await nextChargeEndsAt(swarm)).toBe(90);
  });
});

test('one robot restarts with other charging settings, and stays a member', async () => {
  await withSwarm({ batteries: [36, 80], speed: 100 }, async (swarm) => {
    await swarm.startAll();
    expect(await nextChargeEndsAt(swarm)).toBe(90);
    swarm.stop('r1', 'SIGTERM');
    await swarm.stopped('r1');
    await swarm.start('r1', ['robots.r1.charging.chargeTo=70', 'robots.r1.pads=[p1]']);
    expect(await nextChargeEndsAt(swarm)).toBe(70);
    expect(swarm.log.filter(({ from }) => from === 'r1')).toEqual([]);
  });
});

test('a replay keeps the pad and the pause of a body report', () => {
  const report = {
    ...{ place: 'docked', pad: 1, batteryPercent: 40, charging: false, paused: true },
    ...{ fault: null, alarm: null },
  };
  expect(validateInput({ type: 'body', report })).toEqual({ value: { type: 'body', report } });
});

test('a window with only park parks the robot from its start until the window ends', async () => {
  const set = [
    'charging.timeZone=UTC',
    'charging.schedule=[{ from: "23:00", to: "00:03", park: true }]',
  ];
  await withSwarm({ batteries: [85], set }, async (swarm) => {
    await swarm.startAll();
    await swarm.run(2 * MINUTE_MS);
    expect(swarm.status('r1')).toMatchObject({ parkedBy: 'schedule', place: 'docked' });
    expect(swarm.lines({ phase: 'working' })).toEqual([]);
    await swarm.line({ phase: 'working' });
    expect(swarm.status('r1')).not.toHaveProperty('parkedBy');
  });
});

test("a measured battery and a program's gauge reach the role and its replay", async () => {
  const program = Object.assign(new ScriptedProgram(), { extraFields: { roostGauge: 'voltage' } });
  const set = ['robots.r1.board={ program: [./drive] }', 'battery=charge=90m,measured=true'];
  const bodies = { r1: program.makeBody };
  await withSwarm({ batteries: [60], traceFrames: true, set, bodies }, async (swarm) => {
    await swarm.startAll();
    await swarm.run(5000);
    const incarnation = validateIncarnation(swarm.lines({ event: 'life', from: 'r1' })[0]!);
    expect(incarnation).toHaveProperty('value.charging.battery', { chargeMs: 90 * MINUTE_MS });
    const inputs = swarm
      .lines({ event: 'input', from: 'r1' })
      .map((line) => validateInput('input' in line && line.input));
    const report = expect.objectContaining({ gauge: 'voltage' });
    expect(inputs).toContainEqual({ value: { type: 'body', report } });
  });
});
