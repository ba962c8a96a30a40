import { expect, test } from 'vitest';
import { ScriptedProgram } from './scripted-program.ts';
import { SECOND_MS, withSwarm } from './virtual-swarm.ts';

test.each(['fault', 'alarm'])("a member publishes a body's %s without credentials", async (key) => {
  const program = new ScriptedProgram();
  const options = { batteries: [80], bodies: { r1: program.makeBody }, traceFrames: true };
  await withSwarm({ ...options, expectedAlarms: [/ws:/] }, async (swarm) => {
    program.extraFields = { [key]: 'ws://me:hunter2@first' };
    await swarm.startAll();
    await swarm.run(5 * SECOND_MS);
    program.extraFields = { [key]: 'ws://me:hunter2@second' };
    await swarm.run(5 * SECOND_MS);
    const published = JSON.stringify([swarm.status('r1'), swarm.trace, swarm.log]);
    expect(published).toMatch(/@first.*@second/);
    expect(published).not.toContain('hunter2');
  });
});
