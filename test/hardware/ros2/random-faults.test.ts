// Random commands, crashes and restarts, checked against where the robot really is.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { commandTo } from '../../contracts/body.ts';
import { sampled } from '../../support/campaign.ts';
import { SEED } from '../../support/seed.ts';
import { ROSBRIDGE_VERSIONS } from './rosbridge-double.ts';
import { drive, MODELS, openStage } from './stage.ts';
import { TurtleBot4 } from './turtlebot4.ts';

const STEPS = [
  ...(['approach', 'approach', 'approach', 'leave', 'leave', 'stop', 'work', 'wait'] as const),
  ...([
    'cut',
    'crash Nav2',
    'deactivate Nav2',
    'restart Nav2',
    'restart Roost',
    'power',
    'fail',
    'restart base',
  ] as const),
];

const scenarios = fc.record({
  rosbridge: fc.constantFrom(...ROSBRIDGE_VERSIONS),
  model: fc.constantFrom({ board: {} }, ...Object.values(MODELS)),
  waiting: fc.constantFrom({}, { waitingPose: { x: 2, y: -1, yaw: 0 } }),
  steps: fc.array(fc.tuple(fc.constantFrom(...STEPS), fc.constantFrom(20, 700, 2400, 6000)), {
    minLength: 10,
    maxLength: 25,
  }),
});

sampled(test).each([20, 150])(
  'a robot in a dock is never away, stop holds, and leave succeeds in the end (%i runs)',
  async (numRuns) => {
    const property = fc.property(scenarios, async ({ rosbridge, model, waiting, steps }) => {
      const options = { ...model, rosbridge, board: { ...model.board, ...waiting } };
      let on = await openStage(options);
      let remembered = 0;
      let isStopped = false;
      const { robot } = on;
      for (const [step, ms] of steps) {
        if (step === 'cut') robot.cut();
        else if (step === 'crash Nav2') robot.breakNav2('crashed');
        else if (step === 'deactivate Nav2') robot.breakNav2('inactive');
        else if (step === 'restart Nav2') robot.restartNav2();
        else if (step === 'power') robot.hasPower = !robot.hasPower;
        else if (step === 'fail') robot.failure = 905;
        else if (step === 'restart base') {
          if (!(robot instanceof TurtleBot4)) continue;
          robot.stopBase();
          robot.startBase();
        } else if (step === 'restart Roost') {
          await on.kill();
          remembered = on.saved.at(-1) ?? remembered;
          on = await openStage({ ...options, after: on, remembered: Uint8Array.of(remembered) });
        } else if (on.body.report().fault === null) {
          on.body.command(commandTo(step));
          isStopped = step === 'stop';
        }
        await on.pass(ms);
        if (robot.where !== 'away') expect(on.body.report().place).not.toBe('away');
        // Humble's staging ends only after two more cancellations.
        if (isStopped && model === MODELS.Humble) await on.pass(400);
        if (isStopped) expect(robot.motors).toBe('off');
      }
      robot.restartNav2();
      for (let tries = 0; tries < 7; tries += 1) {
        await drive(on, 'leave', 10_000);
      }
      expect([on.body.report().place, robot.where]).toEqual(['away', 'away']);
      if (robot instanceof TurtleBot4) expect(robot.rejections).toBe(0);
      await on.kill();
    });
    await fc.assert(property, { seed: SEED, numRuns });
  },
);
