import { expect, test } from 'vitest';
import type { BodyReport } from '../../../src/roles/index.ts';
import { charges, LOW_PERCENT } from '../../contracts/supervision/scenario.ts';
import { play } from '../../contracts/supervision/suite.ts';
import type { Swarm } from '../../contracts/supervision/swarm.ts';
import { ros2World } from '../../contracts/supervision/worlds/ros2.ts';
import { MINUTE_MS } from '../../support/clock.ts';

test.each([
  ['charging-off-dock', false],
  ['docking-unavailable', true],
] as const)('a low robot takes no turn while it reports %s', async (alarmCode, isStranded) => {
  let report: (report: BodyReport) => void;
  let problem: Partial<BodyReport> = { alarm: 'the robot cannot dock', alarmCode, isStranded };
  async function run(swarm: Swarm): Promise<void> {
    const { r1 } = swarm;
    report(r1.world.body.report());
    await swarm.pass(1000);
    swarm.order(r1, 'resume');
    await swarm.pass(MINUTE_MS);
    expect(r1.timesOf('approach')).toEqual([]);
    problem = {};
    report(r1.world.body.report());
    await charges(swarm, r1);
  }
  await play({ percent: LOW_PERCENT, isHeld: true, run }, (options) => {
    report = (plain) => options.onReport({ ...plain, ...problem });
    return ros2World('jazzy')({ ...options, onReport: report });
  });
});
