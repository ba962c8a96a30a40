import { expect, test, vi } from 'vitest';
import { lockKey } from '../../../../firmware/config/index.ts';
import { parseFacts } from '../../../../tools/flash/board/facts.ts';
import { foreseeQuestions } from '../../../../tools/flash/run/foresee.ts';
import { remembering } from '../../../../tools/flash/run/present.ts';
import { selectedZone } from '../../../../tools/flash/swarm-file.ts';
import { planForBoards } from '../../../../tools/members/plan.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const file = { config: `${scratchFolder()}/swarm.yaml`, set: [] };
const words = (text: string) => text.split(' ').filter(Boolean);

/** The conditions to confirm when the robots `before` become `after`. */
function conditions({
  before = 'r1 r2',
  after = 'r1',
  running = 'r1',
  blank = '',
  guard = '',
  hasKeptState = false,
}) {
  const textOf = (ids: string) =>
    JSON.stringify({
      swarm: 'farm',
      zone: 'main',
      key: { file: './swarm.key' },
      radio: { mqtt: 'mqtt://127.0.0.1' },
      robots: words(ids).map((id) => ({ id, board: 'virtual' })),
      pads: [{ id: 'p1', board: 'virtual', guard: guard || 'controller' }],
    });
  const text = textOf(after);
  const zone = selectedZone({ ...file, text });
  const { lock } = planForBoards(zone, [{ swarmFile: textOf(before), lock: null }]);
  const config = selectedZone({ ...file, text, plannedLock: { [lockKey(zone)]: lock } });
  const states = new Map(words(running).map((id) => [id, { leader: null, epoch: 1 }]));
  const boards = words(after).map((id) => ({
    id,
    hasKeptState,
    facts: parseFacts(words(blank).includes(id) ? '' : `id=${id}`),
  }));
  return foreseeQuestions({ config, lock, states }, boards, { locksOut: true }).map(
    ({ condition }) => condition,
  );
}

test.each([
  ['one of two robots is dead', {}, [/^r2 must be switched off/]],
  ['the removed robot runs', { running: 'r1 r2', guard: 'robots' }, []],
  ['flashing restores a majority', { before: 'r1 r2 r3', after: 'r1 r2' }, []],
  ['the pad has no controller', { guard: 'robots' }, [/^r2 must be/, /SD card of r2/]],
  ['a card is new', { after: 'r1 r2', blank: 'r2', guard: 'robots' }, [/old SD card of r2/]],
  ['a card is new at a hub', { after: 'r1 r2', blank: 'r2', guard: 'hub' }, [/old SD card of r2/]],
  [
    'r2 was only uninstalled',
    { after: 'r1 r2', blank: 'r2', guard: 'hub', hasKeptState: true },
    [],
  ],
  ['a controller guards against the old card', { after: 'r1 r2', blank: 'r2' }, []],
  ['no member reports', { running: '' }, []],
])('the plan foresees the questions if %s', (_, swarm, expected) => {
  expect(conditions(swarm)).toEqual(expected.map((one) => expect.stringMatching(one)));
});

test('an answer holds for its condition, but not for another one', async () => {
  const confirm = remembering(vi.fn().mockResolvedValueOnce('yes').mockResolvedValue('no'));
  expect(await confirm('add r3', 'r2 is off')).toBe('yes');
  expect(await confirm('remove r2', 'r2 is off')).toBe('yes');
  expect(await confirm('remove r2', 'r1 and r2 are off')).toBe('no');
});
