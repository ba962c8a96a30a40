/** The program of r1 restarts on the pad with a fault, and only ever reports `away`. */
import { expect, test } from 'vitest';
import { ownRobotPorts } from '../../../firmware/body/context.ts';
import type { MakeBody } from '../../../firmware/body/open-body.ts';
import type { RobotOrder } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { DockState } from '../../../src/roles/index.ts';
import { Operator } from './operator.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

class Program {
  fault: string | null = null;
  hasDocked = false;
  private place: DockState = 'away';
  private body!: OwnRobot;

  readonly makeBody: MakeBody = (context, feed) => {
    const ports = ownRobotPorts(context, (report) => feed({ type: 'body', report }));
    const obey = (order: RobotOrder): void => {
      if (order.do === 'approach') [this.place, this.hasDocked] = ['docked', true];
      if (order.do === 'leave') this.place = 'away';
    };
    this.body = new OwnRobot(ports, obey, 'no program yet');
    const step = (): void => {
      this.body.hear({ place: this.place, battery: 60, fault: this.fault });
      timer.set(ports.clock.nowMs() + 500);
    };
    const timer = ports.makeTimer(step);
    step();
    return this.body;
  };

  restartWithFault(): void {
    this.body.lost('the program exited', 'ended');
    this.place = 'away';
    this.fault = 'a wheel is blocked';
  }
}

test.for(['repaired', 'switched off and moved'] as const)(
  'a robot whose restarted program has a fault blocks its pad until it is %s',
  async (fix) => {
    const [r1, r2] = [new Program(), new Program()];
    const options = {
      batteries: [60, 60, 90],
      bodies: { r1: r1.makeBody, r2: r2.makeBody },
      telemetry: true,
      expectedAlarms: ['program-unavailable', 'program-fault', 'robot-left-on-pad'] as const,
    };
    await withSwarm(options, async (swarm) => {
      const operator = new Operator(swarm);
      const send = async (verb: string, id: string, thenMs: number): Promise<void> => {
        await operator.command(id, verb);
        await swarm.run(thenMs);
      };
      await swarm.startAll();
      await swarm.run(20_000);
      await send('charge', 'r1', 10_000);
      expect(r1.hasDocked).toBe(true);
      r1.restartWithFault();
      await send('charge', 'r2', MINUTE_MS);
      await send('release', 'p1', 4 * MINUTE_MS);
      await send('release', 'p1', MINUTE_MS);
      expect(r2.hasDocked).toBe(false);

      if (fix === 'repaired') r1.fault = null;
      else {
        swarm.crash('r1');
        await swarm.run(MINUTE_MS);
        await send('release', 'p1', MINUTE_MS);
        expect(r2.hasDocked).toBe(false);
        await operator.command('p1', 'release', { moved: 'r1' });
      }
      await swarm.run(15_000);
      expect(r2.hasDocked).toBe(true);
    });
  },
);
