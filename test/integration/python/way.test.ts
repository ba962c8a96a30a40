/** make_way() beside a program's work. test/contracts/way.ts has the other rules. */

import { describe, expect, test } from 'vitest';
import { start } from './program.ts';

const MAKE_WAY = 'def make_way(pad): note("aside-" + pad)\n';
const WORK = 'def work(): note("work"); roost.sleep(1000)\n';
const PERMIT = { makeWay: 'p2' };

describe.concurrent('make_way', () => {
  test.for(['wait', 'stop'])(
    'follows interrupted work after %s, between two stops',
    async (command, context) => {
      const robot = await start(context, `${WORK}async ${MAKE_WAY}`);
      robot.send('work', PERMIT);
      await robot.called(/work$/);
      robot.send(command, PERMIT);
      await robot.called(/^(stop )+work (stop )+aside-p2 stop$/);
      await robot.shows({ roostWay: 'made' });
      robot.send('work', PERMIT);
      await robot.shows({ roostWay: 'unmade' });
    },
  );

  test('runs while there is no job, and yields to one', async (context) => {
    const robot = await start(
      context,
      `${WORK}def next_job(): return 0 if os.path.exists("job") else None\ndef make_way(pad): note("aside"); roost.sleep(1000)`,
    );
    robot.send('work', PERMIT);
    await robot.called(/aside$/);
    robot.write('job');
    await robot.called(/aside (stop )+work$/);
  });

  test('causes no fault if it raises', async (context) => {
    const robot = await start(context, 'def make_way(pad): raise OSError("no map")');
    robot.send('wait', PERMIT);
    await robot.shows({ roostWay: 'failed', fault: null });
    await robot.dock();
  });

  test('stays suspended after a restart if it has hung, until the robot has docked', async (context) => {
    const robot = await start(context, MAKE_WAY);
    await robot.kill();
    robot.write('data/roost-place', 'away\nmake_way() has not returned');
    robot.start().send('wait', PERMIT);
    await robot.shows({ alarm: /^make_way/ });
    await robot.dock();
    await robot.shows({ alarm: null });
    expect(robot.calls).not.toContain('aside');
  });

  test('is left alone if an older program has its own function of that name', async (context) => {
    const robot = await start(context, 'def make_way(): note("own")');
    await robot.dock();
    expect(robot.reports.filter((report) => 'roostWay' in report)).toEqual([]);
  });
});
