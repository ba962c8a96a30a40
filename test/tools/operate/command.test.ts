/** What the operator commands print, with a broker on which only r1 and p1 respond. */

import { expect, test } from 'vitest';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

function zone(robot: string, pad: string, guard: string) {
  return {
    robots: [{ id: robot, board: 'virtual' }],
    pads: [{ id: pad, board: 'virtual', guard }],
  };
}

async function operate(line: string) {
  const broker = await QuirkyBroker.start();
  broker.onPublish = (topic, payload) => {
    const [, verb] = /\/(?:r1|p1)\/cmd\/(\w+)$/.exec(topic) ?? [];
    if (verb === undefined) return;
    const { transaction } = JSON.parse(String(payload));
    const answer = verb === 'drain' ? { status: 'error', error: 'REASON' } : { status: 'ok' };
    broker.publish(`${topic}/reply`, JSON.stringify({ ...answer, transaction }));
  };
  const mqtt = broker.url;
  const { roost } = linkSwarm(
    scratch,
    { mqtt },
    {
      telemetry: { mqtt },
      zones: { east: zone('r1', 'p1', 'controller'), west: zone('r2', 'bare', 'robots') },
      zone: undefined,
      robots: undefined,
      pads: undefined,
    },
  );
  return roost(...line.split(' '));
}

test.each(['hold r1', 'hold p1', 'member relearn r1'])(
  '%s prints what the member will do',
  async (line) => {
    const { code, stdout } = await operate(`${line} --patience 1min`);
    expect(code).toBe(0);
    expect(stdout).toMatchSnapshot();
  },
);

test.each([
  ['drain r1', 2, null],
  ['lead p1', 2, null],
  ['member relearn p1', 2, null],
  ['member relearn r1 5', 2, null],
  ['charge bare', 2, null],
  ['hold r1 --reason a\nb', 2, null],
  ['release r1 --moved r1', 2, null],
  ['release p1 --moved p1', 2, null],
  ['release p1 --moved r2', 2, null],
  ['release --all --moved r1', 2, null],
  ['release p1 --moved=', 2, null],
  ['release p1 --moved r9', 3, null],
  ['hold r9', 3, null],
  ['hold r2 --set zone=east', 3, null],
  ['drain p1 --patience 1min', 3, 'refused'],
  ['hold r2 --patience 50ms', 4, 'unreachable'],
  ['hold bare', 4, 'unreachable'],
])('%j exits with code %i', async (line, expected, outcome) => {
  const { code, stdout, stderr } = await operate(`${line} --json`);
  expect([code, stdout === '' ? null : JSON.parse(stdout).outcome]).toEqual([expected, outcome]);
  expect(stderr).toMatchSnapshot();
});

test('an unreachable broker exits with code 4', async () => {
  const url = await absentBroker();
  const result = await operate(`hold r1 --set telemetry.mqtt=${url}`);
  expect(result).toMatchObject({ code: 4, stderr: expect.stringContaining(url) });
});
