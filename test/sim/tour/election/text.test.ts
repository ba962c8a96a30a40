import { expect, test } from 'vitest';
import { PROFILES } from '../../../../sim/tour/profiles.ts';
import type { ElectionRow } from '../../../../sim/tour/rows.ts';
import { electionText } from '../../../../sim/tour/text.ts';

const row: ElectionRow = {
  algorithm: 'Bully',
  robots: 5,
  medium: 'broadcast',
  profile: 'lan',
  framesPerElection: 9.5,
  worstFrames: 11,
  electionMs: 592.4,
  worstMs: 1912,
  theory: { formula: 'N (N - 1) / 2 + 1', frames: 11 },
  outcomes: [
    { strike: 'loss', safe: false, live: true, recoveryMs: 640 },
    { strike: 'freeze', safe: true, live: false, recoveryMs: null },
    { strike: 'restart', safe: true, live: true, recoveryMs: 100 },
  ],
  struckRobots: 7,
};

test('the text shows the cost of an election, its faults and its growth', () => {
  const nobody = { framesPerElection: null, worstFrames: null, electionMs: null, worstMs: null };
  const text = electionText(PROFILES.lan[0]!, [row, { ...row, ...nobody, robots: 9 }]);
  expect(text).toMatchInlineSnapshot(`
    "lan: robots connected through an MQTT broker (5 members, broadcast)
    Cost of electing a new leader after the leader crashes:

    algorithm  frames  max frames  theory  formula            time    max time
    Bully         9.5          11      11  N (N - 1) / 2 + 1  592 ms  1.91 s

    Time until all members agree on a leader after a fault (7 members):
    algorithm  loss    freeze  restart
    Bully      UNSAFE  stuck   100 ms

    loss: the leader crashes while 10 % of all frames are being lost
    freeze: the leader freezes until the others suspect it, then resumes without noticing the pause
    restart: the leader crashes and restarts immediately, losing its in-memory state

    median frames  N = 5  N = 9
    Bully            9.5  -

    max frames  N = 5  N = 9
    Bully          11  -
    "
  `);
});
