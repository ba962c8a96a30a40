// Edits that a deployed swarm cannot accept.

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm, lockText, numberingOf } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import { NO_ANSWER, saveLock } from '../../../firmware/member/index.ts';
import {
  requireAcceptedByBoards,
  requireAcceptedByLock,
} from '../../../tools/members/new-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const list = (...entries: string[]) => `[${entries.map((one) => `{ ${one}, board: virtual }`)}]`;
const swarm = (pads: string, robots = list('id: r1', 'id: r2'), more = '') =>
  `swarm: farm\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://127.0.0.1" }\nrobots: ${robots}\npads: ${pads}\n${more}`;
const ONE = swarm(list('id: p1'));
const HUB = swarm('[{ id: p1, guard: hub }]');
const BARE = swarm(list('id: p1, guard: robots'));
const identical = (slots: number) => swarm(list('id: p1'), `{ count: ${slots}, board: virtual }`);

const IMPOSSIBLE = [
  ['the first pad without a controller', ONE, swarm(list('id: p1', 'id: p2, guard: robots'))],
  ['a corridor', ONE, swarm(list('id: p1, through: [way]'), undefined, 'corridors: [{ id: way }]')],
  ['a robot that becomes a pad', ONE, swarm(list('id: p1', 'id: r2'), list('id: r1'))],
  ['guard: hub instead of robots', BARE, HUB],
  ['a new pad without a controller beside guard: hub', HUB, swarm(list('id: p2, guard: robots'))],
  ['a thirteenth pad', swarm(list('ids: p1..12')), swarm(list('ids: p2..13'))],
];

function stage(before: string, after: string) {
  const file = join(mkdtempSync(join(scratch, 'swarm-')), 'swarm.yaml');
  const load = (text: string) => loadSwarm(file, { text, env: {} });
  const lock = { members: numberingOf(load(before).roster), files: [], deployed: true } as const;
  const board = (hasState: boolean, hasLock = true) => ({
    swarmFile: before,
    lock: hasLock ? lockText({ 'farm/main': lock }) : null,
    hasState: async () => hasState,
  });
  return {
    board,
    record: (isDeployed: boolean) =>
      saveLock({ config: load(before), lock: { ...lock, deployed: isDeployed || undefined } }),
    check: () => requireAcceptedByLock(load(after)),
    flash: (boards: ReturnType<typeof board>[], isPartial = false) =>
      requireAcceptedByBoards(load(after), boards, { answer: NO_ANSWER, isPartial }),
  };
}

test.each(IMPOSSIBLE)(
  '%s is refused only while a deployed swarm is known',
  async (_, before, after) => {
    const { board, record, check, flash } = stage(before, after);
    for (const hasLock of [true, false])
      await expect(flash([board(false), board(true, hasLock)])).rejects.toThrow(ConfigError);
    record(false);
    check();
    await flash([], true);

    record(true);
    expect(check).toThrow(ConfigError);
    // A card is written without a board to ask.
    await expect(flash([], true)).rejects.toThrow(ConfigError);
    // The steps of 0.4.0 for a new swarm left the lock in place.
    await flash([board(false)], true);
  },
);

test('new slots for identical robots are refused while a board has their state', async () => {
  const { board, flash } = stage(identical(4), identical(5));
  await expect(flash([board(true, false)])).rejects.toThrow(ConfigError);
  await flash([board(false, false)]);
  await stage(identical(4), identical(4)).flash([board(true, false)]);
});

test('a further pad with a controller is accepted', async () => {
  const { board, record, check, flash } = stage(ONE, swarm(list('id: p0', 'id: p1')));
  record(true);
  check();
  await expect(flash([board(true)])).resolves.toBeUndefined();
});

test('a board with guard: hub accepts guard: controller and the reverse, but not guard: robots', async () => {
  const flash = (before: string, after: string) => {
    const staged = stage(before, after);
    return staged.flash([staged.board(true)]);
  };
  await flash(ONE, HUB);
  await flash(HUB, ONE);
  await expect(flash(HUB, BARE)).rejects.toThrow(ConfigError);
});
