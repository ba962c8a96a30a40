/** Log messages of a member. test/integration/processes shows when they appear. */

import { expect, test } from 'vitest';
import { withListedMembers } from '../../../firmware/config/stored-numbering.ts';
import { stopOverdueText } from '../../../firmware/member/member.ts';
import { linkConnectedText } from '../../../firmware/member/member-radio.ts';
import { fullText } from '../../../firmware/member/slots/acquire-slot.ts';
import { checkStoredMembers } from '../../../firmware/member/stored-members.ts';
import { freshDurable } from '../../../src/protocol/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';

const scratch = scratchFolder();
const swarmOf = (...ids: string[]) => {
  const robots = ids.map((id) => ({ id, board: 'virtual' }));
  return linkSwarm(scratch, { mqtt: 'mqtt://127.0.0.1' }, { robots }).config();
};

test('a connected link is named', () => {
  expect(linkConnectedText('udp')).toMatchInlineSnapshot(`"radio: connected to udp"`);
});

test('an overdue stop reports how long it has waited', () => {
  expect(stopOverdueText(5500)).toMatchInlineSnapshot(
    `"the robot has not confirmed leaving the pad after 6 s; stopping anyway"`,
  );
});

test('a robot without a free slot reports the number of slots', () => {
  expect(fullText(swarmOf('r1', 'r2'))).toMatchInlineSnapshot(
    `"all 2 robot slots are taken, so this robot cannot join or charge; remove it, or give the swarm more slots and new state (docs/reference/large-sites.md)"`,
  );
});

test('a robot that was appended without added: true conflicts with the stored state', () => {
  const before = swarmOf('r1', 'r2');
  const states = new Map([['r1', withListedMembers(freshDurable(1), before.roster)]]);
  expect(checkStoredMembers(before, states)).toBeNull();
  const warning = checkStoredMembers(swarmOf('r1', 'r2', 'r3'), states)!;
  expect(warning.replace(/^\S*\//, '').replace(/\S*roost /, 'roost ')).toMatchInlineSnapshot(
    `"swarm.yaml: the swarm file conflicts with the stored state of r1: p1 is member 3 of the swarm, but member 4 in the file; move r3 to the end of the robots list, set added: true on its line, start it, then run: roost member add r3"`,
  );
});
