import { expect, test } from 'vitest';
import { lockKey } from '../../../../firmware/config/index.ts';
import { parseFacts } from '../../../../tools/flash/board/facts.ts';
import { foreseeQuestions } from '../../../../tools/flash/run/plan.ts';
import { planForBoards } from '../../../../tools/members/plan.ts';
import { selectedZone } from '../../../../tools/swarm-file/swarm-file.ts';
import { swarmText } from '../../../support/owner-folder.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const file = { config: `${scratchFolder()}/swarm.yaml`, set: [] };
const words = (text: string) => text.split(' ').filter(Boolean);

/** The facts to confirm when the robots `before` become `after`. */
function conditions({
  before = 'r1 r2',
  after = 'r1',
  running = 'r1',
  blank = '',
  guard = '',
  hasKeptState = false,
}) {
  const textOf = (ids: string) =>
    swarmText({
      robots: JSON.stringify(words(ids).map((id) => ({ id, board: 'virtual' }))),
      pads: `[{ id: p1, board: virtual, guard: ${guard || 'controller'} }]`,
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
    ({ facts }) => facts,
  );
}

const OFF = { switchedOff: ['r2'] };
const ERASED = { erased: ['r2'] };

test.each([
  ['one of two robots is dead', {}, [OFF]],
  ['the removed robot runs', { running: 'r1 r2', guard: 'robots' }, []],
  ['flashing restores a majority', { before: 'r1 r2 r3', after: 'r1 r2' }, []],
  ['the pad has no controller', { guard: 'robots' }, [OFF, ERASED]],
  ['a card is new', { after: 'r1 r2', blank: 'r2', guard: 'robots' }, [ERASED]],
  ['a card is new at a hub', { after: 'r1 r2', blank: 'r2', guard: 'hub' }, [ERASED]],
  [
    'r2 was only uninstalled',
    { after: 'r1 r2', blank: 'r2', guard: 'hub', hasKeptState: true },
    [],
  ],
  ['a controller guards against the old card', { after: 'r1 r2', blank: 'r2' }, []],
  ['no member reports', { running: '' }, []],
])('the plan foresees the questions if %s', (_, swarm, expected) => {
  expect(conditions(swarm)).toMatchObject(expected);
});
