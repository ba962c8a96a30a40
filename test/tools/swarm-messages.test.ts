/** Messages that commands print only with running members. test/integration/processes shows when they appear. */

import { expect, test } from 'vitest';
import { unusableProgramText } from '../../tools/demo/own-program.ts';
import { ownRobotText } from '../../tools/demo/virtual-stage.ts';
import { changeText } from '../../tools/member/action.ts';
import { brokerState } from '../../tools/monitor/action.ts';
import { duplicateIdText, newcomerHint } from '../../tools/robot/identity.ts';
import { stoppedText } from '../../tools/shutdown/action.ts';
import { scratchFolder } from '../support/scratch.ts';
import { linkSwarm } from './link-swarm.ts';

const scratch = scratchFolder();

test('a duplicate ID is reported, with a hint for the last robot of the file only', () => {
  const config = linkSwarm(scratch, { mqtt: 'mqtt://127.0.0.1' }).config();
  expect(duplicateIdText('r2', 'REASON')).toMatchInlineSnapshot(
    `"r2 is already running elsewhere: REASON; stop one of them, or give this one a different ID"`,
  );
  expect(newcomerHint({ config, self: 0 })).toBe('');
  expect(newcomerHint({ config, self: 1 }).replace(/\S*roost /, 'roost ')).toMatchInlineSnapshot(
    `". If r2 is new to this swarm, set added: true on its line in the swarm file, start it, then run: roost member add r2"`,
  );
});

test('roost member reports each change with the new membership', () => {
  const changes = ['add', 'remove', 'replace', 'rank'] as const;
  const outcome = { version: 2, robots: ['r1', 'r2'] };
  expect(changes.map((how) => changeText(how, 'r2', outcome))).toMatchInlineSnapshot(`
    [
      "r2 was added to the swarm (membership version 2: r1, r2)",
      "r2 was removed from the swarm (membership version 2: r1, r2)",
      "r2 is a voting member again with its new disk (membership version 2: r1, r2)",
      "the rank of r2 was changed (membership version 2: r1, r2)",
    ]
  `);
});

test('roost demo names the robot of a program, and a program that it cannot use', () => {
  expect([ownRobotText(), unusableProgramText('COMMAND', ['ONE', 'TWO'])]).toMatchInlineSnapshot(`
    [
      "your program controls the robot "own"",
      "cannot use the robot program "COMMAND": ONE; TWO",
    ]
  `);
});

test('roost monitor reports its connection', () => {
  expect([true, false].map((up) => brokerState({ up, reason: 'REASON' }))).toMatchInlineSnapshot(`
    [
      "connected to the broker",
      "not connected to the broker: REASON",
    ]
  `);
});

test('roost shutdown reports how many members have stopped', () => {
  expect(stoppedText(4, 2500)).toMatchInlineSnapshot(`"shut down 4 members in 2.5 s"`);
});
