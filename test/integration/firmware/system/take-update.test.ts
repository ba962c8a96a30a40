/** What the guard does with an update that the member has received: the order's serial is kept, or nothing is changed. */

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type FakeRelease, GuardBoard, makeFakeRelease } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();

/** A member that is well, and believes every order. */
const PROGRAM = `#!/bin/sh
case $1 in
  check) exit 0 ;;
  update-verify) cat "$2/order"; exit ;;
esac
mkdir -p "$ROOST_ROOT/run/roost"
printf '%s\\n' pid=$$ radio=joined store=ok body=ok >"$ROOST_ROOT/run/roost/health"
exec sleep 300
`;

test('an update whose serial cannot be stored is not installed, and can be repeated', () => {
  const board = new GuardBoard(mkdtempSync(join(scratch, 'board-')));
  const opt = join(board.root, 'opt/roost');
  const [first, second] = ['1.0.0', '1.1.0'].map((version) =>
    makeFakeRelease(scratch, { version, files: { 'bin/roost': PROGRAM } }),
  ) as [FakeRelease, FakeRelease];
  /** Returns what the guard tells the member. */
  const takeUpdate = (): string => {
    const update = join(board.root, 'var/lib/roost/update');
    rmSync(update, { recursive: true, force: true });
    mkdirSync(update, { recursive: true });
    cpSync(second.folder, join(update, 'release'), { recursive: true });
    writeFileSync(join(update, 'order'), `order=a1\nrelease=${second.id}\nserial=7\n`);
    writeFileSync(join(update, 'ready'), '');
    board.slots(['take-update']);
    return readFileSync(join(opt, 'update-result'), 'utf8');
  };
  try {
    expect(board.flash(first)).toBe('good 1');
    writeFileSync(join(opt, 'update-serial'), '5\n');
    symlinkSync('/dev/full', join(opt, 'update-serial.new'));
    expect(takeUpdate()).toMatch(
      /^order=a1\nphase=refused\n.*\nreason=.*No space left on device$/m,
    );
    expect([board.current(), board.must(['result'])]).toEqual([first.id, 'good 1']);
    expect(readFileSync(join(opt, 'update-serial'), 'utf8')).toBe('5\n');

    // What is full is no more: the guard has removed it.
    expect(takeUpdate()).toMatch(/^order=a1\nphase=trial\n/);
    expect(board.current()).toBe(second.id);
    expect(readFileSync(join(opt, 'update-serial'), 'utf8')).toBe('7\n');
  } finally {
    board.powerCut();
  }
});
