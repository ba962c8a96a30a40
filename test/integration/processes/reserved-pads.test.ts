/** A pad that keeps a silent occupant, in a swarm with members of the latest release. */

import { expect, test } from 'vitest';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { programOf } from './release-suite.ts';
import { type Launch, roost, type Swarm, withSwarm } from './swarm.ts';

const OPTIONS = {
  name: 'reserved',
  robots: 3,
  tireless: ['r3'],
  telemetry: true,
  traceFrames: true,
};

async function dockFirstRobot(swarm: Swarm): Promise<void> {
  swarm.holdCharge('r1');
  swarm.startAll(['p1', 'r1', 'r3']);
  await swarm.line('r1 charges', ({ from, phase }) => from === 'r1' && phase === 'charging', 0);
  await swarm.line('r1 renews', ({ from, event }) => from === 'r1' && event === 'renew');
  swarm.start('r2');
}

function entriesSince(swarm: Swarm, mark: number) {
  return swarm
    .lines()
    .slice(mark)
    .filter(({ event }) => event === 'enter');
}

test.concurrent.each([LATEST_RELEASE])(
  'a robot of $name waits until a silent occupant has left',
  async (release) => {
    const former = programOf(release);
    const launch: Launch = (id, args) => (id === 'r2' ? former : roost)(id, args);
    await withSwarm({ ...OPTIONS, launch }, async (swarm) => {
      await dockFirstRobot(swarm);
      const mark = swarm.mark();
      await swarm.kill('r1');
      await swarm.line(
        'p1 refuses r2',
        ({ from, reason }) => from === 'p1' && reason === 'contact',
      );
      expect(entriesSince(swarm, mark)).toEqual([]);
      swarm.start('r1');
      await swarm.entries(1, ['r2']);
    });
  },
);

test.concurrent.each([LATEST_RELEASE])(
  'a robot leaves if a controller of $name falls silent',
  async (release) => {
    const former = programOf(release);
    const launch: Launch = (id, args) => (id === 'p1' ? former : roost)(id, args);
    await withSwarm({ ...OPTIONS, launch }, async (swarm) => {
      await dockFirstRobot(swarm);
      const mark = swarm.mark();
      await swarm.kill('p1');
      const exit = await swarm.line('r1 exits', ({ event }) => event === 'exit', mark);
      expect(exit).toMatchObject({ from: 'r1', reason: 'not-renewed' });
    });
  },
);

test.concurrent.each([LATEST_RELEASE])(
  'members of $name respect a held robot that only guesses its place',
  async (release) => {
    const former = programOf(release);
    const launch: Launch = (id, args) => (id === 'r1' ? roost : former)(id, args);
    await withSwarm({ ...OPTIONS, launch }, async (swarm) => {
      await dockFirstRobot(swarm);
      const client = await swarm.connect();
      await client.subscribeAsync('roost/processes/robots/r1/cmd/hold/reply');
      const reply = new Promise((resolve) => client.once('message', resolve));
      await client.publishAsync('roost/processes/robots/r1/cmd/hold', '{}');
      await reply;
      // A slow restart must not let r2 in before r1 can speak.
      await swarm.kill('r1', 'r2');
      const mark = swarm.mark();
      swarm.start('r1');
      await swarm.line('p1 hears r1', ({ from, kind }) => from === 'p1' && kind === 'present');
      swarm.start('r2');
      await swarm.line(
        'r2 is kept out',
        ({ reason }) => reason === 'pad-blocked' || reason === 'contact',
      );
      expect(entriesSince(swarm, mark)).toEqual([]);
      await client.publishAsync('roost/processes/robots/r1/cmd/release', '{}');
      await swarm.entries(1, ['r2'], mark);
    });
  },
);
