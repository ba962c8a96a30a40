/** The README's robot, with the real johnny-five on an emulated Arduino. The pins show what it does. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withSwarm } from '../../integration/processes/swarm.ts';

const EXAMPLE = join(import.meta.dirname, '../../../examples/minimal.ts');
const OPTIONS = {
  name: 'readme',
  robots: 1,
  boards: { speed: 30, battery: 25, firmware: 'roost' },
  timing: 'wifi',
  charging: '{ requestBelow: 35, chargeTo: 55, settleMs: 0 }',
  waitTimeoutMs: 180_000,
};

test("the README's robot docks, charges, and backs off the pad", () =>
  withSwarm(OPTIONS, async (swarm) => {
    const port = join(swarm.folder, 'ports/r1');
    const program = readFileSync(EXAMPLE, 'utf8').replace(/\/dev\/[^']*/, port);
    writeFileSync(join(swarm.folder, 'robot.mts'), program);
    swarm.start('p1');
    swarm.start('r1', {
      set: ['robots.r1.board={ program: [node, ./robot.mts], leaveMs: 10000 }'],
    });

    const charging = () => swarm.boards.lines().filter(({ event }) => event === 'charging');
    await swarm.until('r1 has ended a charge', () => charging().some(({ on }) => !on));
    await swarm.until('r1 has stopped', () => {
      const motors = swarm.boards.lines().findLast(({ event }) => event === 'motors');
      return motors!.left === 0 && motors!.mono > charging()[1]!.mono;
    });
    const [start, end] = charging();
    // A voltage gauge's first charge is short (docs/run/batteries.md). The floor also counts 5 points.
    expect(end!.percent! - start!.percent!).toBeGreaterThanOrEqual(5);
    const contact = swarm.boards.lines().findLast(({ event }) => event === 'contact');
    expect(contact).toMatchObject({ closed: false });
  }));
