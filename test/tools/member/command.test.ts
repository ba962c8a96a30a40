/** Changing who belongs to a swarm, from the side of the person who asks. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { makeRoster } from '../../../sim/world/rosters.ts';
import { freshDurable } from '../../../src/protocol/index.ts';
import { encodeDurable } from '../../../src/runtime/durable-file.ts';
import type { ShownState } from '../../../tools/client/zone-states.ts';
import { changeMembers } from '../../../tools/members/ask-leader.ts';
import { storedRoster } from '../../../tools/members/stored-roster.ts';
import { Cluster } from '../../src/protocol/cluster.ts';

const folder = mkdtempSync(join(tmpdir(), 'roost-members-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A swarm that makes the change when the robot that leads is asked. */
function swarmLedBy(leader: string, answers: (string | null)[] = []) {
  const states = new Map<string, ShownState>(['r1', 'r2'].map((id) => [id, { leader, epoch: 4 }]));
  const asked: string[] = [];
  const ask = async (id: string, change: string) => {
    asked.push(`${id}: ${change}`);
    const error = answers.shift() ?? null;
    if (error === null)
      states.set('r2', { leader, epoch: 4, roster: { version: 1, robots: { r1: 1, r2: 2 } } });
    return { error };
  };
  return { roster: makeRoster(3, 1, 'controller'), states, ask, asked, rollCallMs: 0 };
}

describe('roost member', () => {
  const REMOVE = { how: 'remove', id: 'r3' } as const;

  test('asks the robot that leads, and waits until the change is made', async () => {
    const swarm = swarmLedBy('r2');
    expect(await changeMembers(swarm, REMOVE, Number.POSITIVE_INFINITY)).toEqual({
      done: true,
      version: 1,
      robots: ['r1', 'r2'],
    });
    expect(swarm.asked).toEqual(['r2: remove r3']);
  });

  test('retries only after a transient error', async () => {
    // changeMembers recognizes this refusal by its text, so the text comes from a real leader.
    const company = new Cluster({ robots: 5 }).wait(1000);
    company.change({ do: 'remove', place: 1 });
    const refusal = company.leader.member.validateChange({ do: 'remove', place: 2 });
    expect(refusal).not.toBeNull();
    const busy = swarmLedBy('r2', [refusal]);
    expect(await changeMembers(busy, REMOVE, Number.POSITIVE_INFINITY)).toMatchObject({
      done: true,
    });
    const refused = swarmLedBy('r2', ['r3 is not a robot in this swarm']);
    expect(await changeMembers(refused, REMOVE, Number.POSITIVE_INFINITY)).toEqual({
      done: false,
      why: 'r3 is not a robot in this swarm',
      code: 'refused',
    });
  });

  test('reports what it was waiting for at a timeout', async () => {
    const swarm = { ...swarmLedBy('r2'), ask: async () => ({ error: null }) };
    const outcome = await changeMembers(swarm, REMOVE, 300);
    expect(outcome).toMatchInlineSnapshot(`
      {
        "done": false,
        "why": "a majority of the robots has not agreed yet; the leader r2 will keep trying",
      }
    `);
  });
});

describe('the roster in the local state files', () => {
  const file = join(folder, 'swarm.yaml');
  const yaml = (robots: string) =>
    `swarm: s\nzone: z\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://localhost" }\nstate: .\nrobots:\n${robots}pads: [{ id: p1, board: virtual }]\n`;
  const three = ['r1', 'r2', 'r3'].map(
    (id, rank) => `  - { id: ${id}, rank: ${rank}, board: virtual }\n`,
  );
  writeNewKey(join(folder, 'swarm.key'));

  test('is shown with what differs from the file', () => {
    writeFileSync(
      file,
      yaml(`${three.join('')}  - { id: r9, rank: 9, added: true, board: virtual }\n`),
    );
    const config = loadSwarm(file);
    expect(config.roster.later).toEqual([{ id: 'r9', rank: 9, out: true }]);
    expect(storedRoster(config)).toBeNull();
    const changes = [
      { epoch: 3, change: { do: 'remove', place: 1 } },
      { epoch: 3, change: { do: 'add', place: 4, id: 'r9', rank: 9, disk: 7 } },
    ] as const;
    const durable = { ...freshDurable(5), changes };
    writeFileSync(join(folder, 'r3.state'), encodeDurable(nodeCrypto, durable));
    expect(storedRoster(config)).toMatchObject({
      by: 'r3',
      version: 2,
    });
    expect(storedRoster(config)?.differences).toMatchInlineSnapshot(`
  [
    "r9 was added",
    "r2 was removed",
  ]
`);
  });

  test('needs at least one robot that is not marked as added', () => {
    writeFileSync(file, yaml('  - { id: r1, added: true, board: virtual }\n'));
    expect(() => loadSwarm(file)).toThrow(
      expect.objectContaining({ problems: [expect.objectContaining({ path: 'robots' })] }),
    );
  });
});
