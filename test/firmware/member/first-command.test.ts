/** What a robot's program is told after it or its member has restarted. */
import { expect, test } from 'vitest';
import { Operator } from './operator.ts';
import { ScriptedProgram } from './scripted-program.ts';
import { withSwarm } from './virtual-swarm.ts';

test.each([
  { verb: 'resume', expected: [{ do: 'work' }] },
  { verb: 'hold', expected: [{ do: 'work', held: true }] },
  { verb: 'park', expected: [] },
])(
  'after $verb and a restart, the only work commands are $expected',
  async ({ verb, expected }) => {
    const program = new ScriptedProgram();
    const options = {
      batteries: [50],
      telemetry: true,
      bodies: { r1: program.makeBody },
      expectedAlarms: ['program-unavailable'] as const,
    };
    await withSwarm(options, async (swarm) => {
      const operator = new Operator(swarm);
      await swarm.startAll();
      await swarm.run(5000);
      await operator.command('r1', verb);
      await swarm.run(100);
      if (verb !== 'resume') program.battery = 30;
      swarm.crash('r1');
      for (const restart of [() => swarm.start('r1'), () => program.restart()]) {
        await restart();
        await swarm.run(20_050);
        expect(program.orders.filter((order) => order.do === 'work')).toEqual(expected);
      }
    });
  },
);
