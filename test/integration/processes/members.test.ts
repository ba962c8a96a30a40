/** Robots come and go while seven of them share two pads: real processes over Mosquitto. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { ADDED_LATE, type TraceLine } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

const PADS = ['p1', 'p2'];

/** The file as its owner has it in the end: r6 and r7 were bought later. */
function write(swarm: Swarm): void {
  const text = readFileSync(swarm.file, 'utf8')
    .replace(/(id: r[67],)/g, '$1 added: true,')
    .replace(
      /^pads: .*$/m,
      `pads: [${PADS.map((id) => `{ id: ${id}, board: virtual }`).join(', ')}]`,
    );
  writeFileSync(swarm.file, text);
}

async function change(swarm: Swarm, ...argv: string[]): Promise<unknown> {
  const { code, stdout, stderr } = await roost(['member', ...argv, '--json', '-c', swarm.file]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout);
}

/** Nine processes on a machine with other things to do: nothing here depends on how fast it goes. */
const UNHURRIED =
  '{ profile: lan, slotMs: 200, retryMs: 400, beatMs: 1000, leaseMs: 4000, stableMs: 3000 }';

/** Some ask at once, some later. */
const battery = (index: number) => 40 + 2 * index;

test('members are added, removed and replaced while the swarm charges', {
  timeout: 1_200_000,
}, async () => {
  const options = {
    name: 'members',
    robots: 7,
    telemetry: true,
    chargeMs: 1500,
    battery,
    timing: UNHURRIED,
    waitTimeoutMs: 120_000,
    timeoutMs: 1_185_000,
  };
  await withSwarm(options, async (swarm) => {
    write(swarm);
    const first = swarm.robots.slice(0, 5);
    swarm.startAll([...first, ...PADS]);
    await swarm.entries(1, first);

    swarm.start('r6');
    await swarm.line('r6 has started', ({ from, event }) => from === 'r6' && event === 'boot', 0);
    expect(await change(swarm, 'add', 'r6')).toMatchObject({
      version: 1,
      robots: [...first, 'r6'],
    });
    await swarm.entries(1, ['r6']);
    await swarm.leads('r6');

    // One that is off learns of all that it has missed.
    await swarm.kill('r1');
    expect(await change(swarm, 'remove', 'r6')).toMatchObject({ version: 2, robots: first });
    const removed = swarm.mark();
    await swarm.leads('r5');

    await swarm.kill('r3');
    rmSync(swarm.stateFile('r3'));
    swarm.start('r3');
    const outside = ({ from, event, code }: TraceLine) =>
      from === 'r3' && event === 'alarm' && code === 'state-lost';
    await swarm.line('r3 raises state-lost', outside, removed);
    expect(await change(swarm, 'replace', 'r3')).toMatchObject({ version: 3, robots: first });

    swarm.start('r7');
    await swarm.line('r7 has started', ({ from, event }) => from === 'r7' && event === 'boot', 0);
    await change(swarm, 'add', 'r7');
    swarm.start('r1');
    await swarm.entries(1, ['r1', 'r2', 'r3', 'r7'], swarm.mark());
    const isUpToDate = ({ from, version }: TraceLine) => from === 'r1' && version === 4;
    await swarm.line('r1 knows of all changes', isUpToDate, 0);

    // A pad may still admit r6 until the removal has reached it.
    for (const pad of PADS) {
      const knows = ({ from, version = 0 }: TraceLine) => from === pad && version >= 2;
      const learned = await swarm.line(`${pad} knows that r6 is removed`, knows, 0);
      const later = swarm.lines().filter(({ from, seq }) => from === pad && seq > learned.seq);
      expect(later.filter(({ event, robot }) => event === 'admit' && robot === 'r6')).toEqual([]);
    }
    const robots = ['r1', 'r2', 'r3', 'r7'];
    expect(
      swarm.judge({ robots, lostDisks: ['r3'], expectedAlarms: ['state-lost', ...ADDED_LATE] }),
    ).toEqual([]);
  });
});
