/** The messages with which `roost bench --check` describes a program's mistakes. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../../firmware/platform/timer.ts';
import { checkProgram } from '../../../../tools/bench/trial/cases.ts';
import {
  LIBRARY_WORDING,
  LINE_WORDING,
  leaveAdvice,
  MISTAKES,
  WARNINGS,
} from '../../../../tools/bench/trial/wording.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();

test('the mistakes of a line program are described in terms of its JSON lines', () => {
  expect(LINE_WORDING).toMatchSnapshot();
});

test('the mistakes of a library program are described in terms of joinSwarm', () => {
  expect(LIBRARY_WORDING).toMatchSnapshot();
});

test('a mistake about a value names that value and the fix', () => {
  expect([
    MISTAKES.fraction(0.5),
    MISTAKES.otherPad('p1', 'north'),
    MISTAKES.leavesSlowly('while docked', 800, 100),
    MISTAKES.neverLeaves('while docked', 'docked', LINE_WORDING),
    MISTAKES.contactsStayOpen,
    MISTAKES.keepsWorking('wait'),
    MISTAKES.neverResumes('stop'),
  ]).toMatchSnapshot();
});

test('each warning names its fix', () => {
  expect([
    WARNINGS.noWork,
    WARNINGS.simulated,
    WARNINGS.ownLeaveMs(900),
    WARNINGS.movedNothing('docking'),
    WARNINGS.noCurrent,
    WARNINGS.currentAfterLeaving,
  ]).toMatchSnapshot();
});

test('the advised leaveMs is 1.5 times the measured time, rounded up to 100 ms', () => {
  const advice = [null, 6000, 6100].map((configuredMs) => leaveAdvice('r1', 4010, configuredMs));
  for (const text of advice) expect(text).toContain('leaveMs: 6100');
  expect(advice).toMatchSnapshot();
});

test('the check reports invalid output, and an exit with the last line on stderr', async () => {
  const script = `echo "KeyError: pad" >&2; echo motors ready
echo '{"place":"away","battery":255,"batery":1,"activity":"mowing"}'
echo '{"place":"away","battery":61,"batery":1,"activity":"mowing"}'
while read -r line; do case $line in *work*) exit 1 ;; esac; done`;
  writeFileSync(join(folder, 'drive.sh'), script);
  // With the clock stopped, no step times out on a slow machine.
  const clock = { ...monotonicClock(), nowMs: () => 0 };
  const { mistakes } = await checkProgram({
    connection: { kind: 'program', program: ['sh', 'drive.sh'], folder },
    ports: { clock, makeTimer: (ring) => clockTimer(clock, ring) },
    leaveMs: 900,
    pad: 'p1',
    say() {},
    onStderr() {},
  });
  expect(mistakes).toMatchSnapshot();
});
