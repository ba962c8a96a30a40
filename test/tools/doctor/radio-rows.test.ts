/** The doctor's rows about a radio. test/integration/processes runs it on real ports and brokers. */

import { expect, test } from 'vitest';
import { undeliveredStage } from '../../../tools/doctor/broker.ts';
import { linkRows } from '../../../tools/doctor/links.ts';
import { listeningRow } from '../../../tools/doctor/radio-echo.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../link-swarm.ts';

const SERIAL = { serial: { driver: 'transparent', path: './absent/%id' } };
const config = linkSwarm(scratchFolder(), SERIAL, { timing: 'hc12' }).config();
const summary = ({ status, detail }: Row) => `${status}: ${detail}`;

test('a module whose port depends on the member is not tested without --as', async () => {
  const { rows } = await linkRows(config, { as: null, service: null });
  expect(rows.map(summary)).toMatchInlineSnapshot(`
    [
      "warn: the radio module was not tested, because its port depends on the member",
    ]
  `);
});

test('a working module reports a frame of the swarm, foreign frames, or silence', async () => {
  const row = async (member: string | null, rejectedFrames: number) =>
    summary(
      await listeningRow(config, 'r1', {
        isUp: true,
        linkError: null,
        notices: [],
        member,
        rejectedFrames,
      }),
    );
  expect([await row('p1', 3), await row(null, 3), await row(null, 0)]).toMatchInlineSnapshot(`
    [
      "ok: the module is responding, and received a frame from p1",
      "warn: the module is responding and received 3 frames, but none with this swarm's key",
      "warn: the module is responding, but received no frames in 15 s",
    ]
  `);
});

test('a broker that drops the test message is reported with the topic', () => {
  expect(undeliveredStage('TOPIC')).toMatchInlineSnapshot(`
    {
      "fix": "allow this user to publish and subscribe under roost/ (the test topic was TOPIC)",
      "problem": "accepted a test message, but did not deliver it",
    }
  `);
});
