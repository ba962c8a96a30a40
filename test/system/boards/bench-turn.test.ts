/** `roost bench r1 dock` on an emulated Arduino in a running swarm, judged at the pins. */

import { chownSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openYard } from '../../integration/bin/bench-yard.ts';
import { startBoards } from '../../integration/processes/boards.ts';
import { prioritize } from '../../integration/processes/run.ts';

const UNO = '{ johnny-five: firmata, port: ./%id.port }';
const SERVICE_USER = 4711;

test.for(['on the pad', 'halfway'])(
  'dock waits for r2, which then stays away from a robot that was left %s',
  async (where, context) => {
    const yard = await openYard(context, { board: UNO });
    await yard.stop('r1');
    yard.write('boards.yaml', yard.read('swarm.yaml').replace('board: virtual', `board: ${UNO}`));
    const boards = await startBoards(join(yard.folder, 'boards.yaml'), { speed: 1, battery: 80 });
    context.onTestFinished(() => boards.dispose());
    // On a busy machine, the emulator would boot too slowly for the bench.
    prioritize(boards.process);
    const speeds = (): number[] =>
      boards.lines().flatMap(({ event, left = 0 }) => (event === 'motors' ? left : []));
    chownSync(join(yard.folder, 'state'), SERVICE_USER, SERVICE_USER);

    await yard.dockR2();
    const bench = yard.bench('dock');
    bench.type('yes');
    await bench.shows('r1 is waiting for p1');
    await yard.command('top', '--json');
    expect(speeds().filter(Boolean)).toEqual([]);
    if (where === 'halfway') await boards.send('miss r1 1');
    await yard.command('release', 'r2');
    await yard.until('r1 drives', () => speeds().some(Boolean));
    if (where === 'halfway') bench.child.kill('SIGINT');
    else bench.type('no');
    expect(await bench.code, bench.output()).toBe(where === 'halfway' ? 5 : 2);
    expect(statSync(join(yard.folder, 'state/r1.state')).uid).toBe(SERVICE_USER);

    await yard.traces('r2', /"reason":"occupant-silent"/);
    expect(yard.read('r2.at')).toBe('');
    // A shuttle does not start while its file has another real robot for its pad.
    yard.start('r1', '--set', 'robots.r2.board=virtual');
    await yard.reaches('r2', 'p1');
    expect(speeds().findLast(Boolean), 'r1 has backed off').toBeLessThan(0);
    await yard.until('r1 has saved that it is clear', () => yard.read('state/r1.pad') === '\0');
  },
);
