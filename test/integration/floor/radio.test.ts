/**
 * Follows docs/run/gateway.md with the johnny-five rovers on the tape floor. They have only serial
 * radios, and the page shows them through the gateway and Mosquitto.
 */

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { prepareTapeSwarm } from './tape-swarm.ts';

const PAGE = readFileSync(join(import.meta.dirname, '../../../docs/run/gateway.md'), 'utf8');
/** The first rover then works for about 7 minutes until its second charge. */
const SPEED = 400;
const scratch = scratchFolder();

test('rovers charge over serial radios, and the page shows and parks them', async () => {
  const [broker, port, folder] = [await startMosquitto(), await freePort(), join(scratch, 'yard')];
  onTestFinished(() => broker.dispose());
  const commands = [...PAGE.matchAll(/^```sh .*\n([^`]*)```/gm)].flatMap(([, block]) =>
    block!
      .replace('typescript', 'johnny-five')
      .replace('mqtt://localhost:1883', broker.url)
      .replaceAll('/tmp/roost', join(scratch, 'radios'))
      .replace('8080', String(port))
      .trim()
      .split('\n'),
  );
  const [ether, up, park] = commands.splice(-3).map((line) => line.split(' ').slice(1));
  const PATH = [dirname(ROOST), process.env.PATH].join(delimiter);
  const env = { ...cleanEnvironment(), PATH };
  const swarm = await prepareTapeSwarm(ROOST, { folder, seed: SEED, speed: SPEED }, () =>
    execFileSync('sh', ['-ec', commands.join('\n')], { cwd: folder, env, stdio: 'pipe' }),
  );
  onTestFinished(() => swarm.close(), 120_000);

  swarm.start(...ether!, '--loss', '10');
  await swarm.watch(60, () => existsSync(join(scratch, 'radios/p1')));
  swarm.start(...up!);
  const link = await swarm.watch(60, () => /http:\/\/\S+/.exec(swarm.output())?.[0]);
  const { origin, hash } = new URL(link!);
  const page = async (): Promise<SwarmView> => {
    const token = new URLSearchParams(hash.slice(1)).get('token');
    const headers = token ? { authorization: `Bearer ${token}` } : {};
    return (await fetch(`${origin}/api/state`, { headers })).json() as Promise<SwarmView>;
  };

  const { floor } = swarm;
  const shown = new Set<string>();
  while (floor.judge.summary.charges < 3 && floor.room.nowMs < 900_000) {
    await swarm.watch(2);
    const { robots } = await page();
    for (const { rover } of floor.rovers) {
      const { phase, via } = robots[rover.id]!;
      if (rover.pad === 'p1' && phase === 'charging') shown.add(`${rover.id} via ${via}`);
    }
  }
  expect(floor.judge.summary, swarm.logOf('r1') + swarm.logOf('r2')).toMatchObject({
    charges: 3,
    contacts: { inLanes: 0, elsewhere: 0, withWalls: 0 },
  });
  expect(shown).toEqual(new Set(['r1 via p1', 'r2 via p1']));

  const parking = swarm.start(...park!);
  await parking.ended;
  expect(parking.output()).toEqual(['Parked: r1, r2']);
}, 1_200_000);
