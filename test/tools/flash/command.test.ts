// Which way onto a board was asked for: what is told before anything is reached.

import { describe, expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';

describe('roost flash', () => {
  test.each<[words: string[]]>([
    [['r1']],
    [['r1', '--ssh', 'pi@r1', '--here']],
    [['--ssh', 'pi@r1']],
    [['--here', '--all']],
    [['r1', '--here', '--status', '--rollback']],
    [['r1', '--here', '--wait', 'long']],
  ])('%j', async (args) => {
    const { code, stdout, stderr } = await roostHere(['flash', ...args]);
    expect(stderr).toMatchSnapshot();
    expect([code, stdout]).toEqual([2, '']);
  });
});
