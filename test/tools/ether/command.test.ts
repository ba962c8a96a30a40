/** The errors of `roost ether`, and the ports that it chooses. */

import { describe, expect, test } from 'vitest';
import { portsOf, SHARED_RADIOS } from '../../../tools/ether/action.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();
const serial = (path: string) => ({ serial: { driver: 'transparent', baud: 57_600, path } });

describe('the ether refuses', () => {
  test.each<[what: string, radio: object, args: string[], code: number]>([
    ['a swarm without a serial radio', { mqtt: 'mqtt://127.0.0.1' }, [], 3],
    ['one path for all members', serial('./one.port'), [], 3],
    ['an unknown radio profile', serial('./%id.port'), ['--radio', 'pigeon'], 2],
    ['a missing directory', serial('./nowhere/%id.port'), [], 4],
  ])('%s', async (_what, radio, args, code) => {
    const { folder, roost } = linkSwarm(scratch, radio, {
      timing: 'mqtt' in radio ? 'lan' : 'sik',
    });
    const outcome = await roost('ether', ...args);
    expect(outcome.stderr.replaceAll(folder, 'FOLDER')).toMatchSnapshot();
    expect([outcome.code, outcome.stdout]).toEqual([code, '']);
  });
});

test('each member gets a separate path, and a single member needs no %id', () => {
  expect(portsOf(['r1', 'p1'], '/tmp/%id/%id')).toEqual([
    { id: 'r1', path: '/tmp/r1/r1' },
    { id: 'p1', path: '/tmp/p1/p1' },
  ]);
  expect(portsOf(['r1'], '/tmp/radio')).toEqual([{ id: 'r1', path: '/tmp/radio' }]);
});

test('only radios with a shared channel can be simulated', () => {
  expect(SHARED_RADIOS).toEqual(expect.arrayContaining(['hc12', 'sik', 'lora-sf7', 'lora-sf9']));
  expect(SHARED_RADIOS).not.toContain('lan');
});
