import { expect, onTestFinished, test } from 'vitest';
import { monotonicClock } from '../../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../../firmware/platform/timer.ts';
import { ProgramHarness, ProgramLost } from '../../../../tools/bench/trial/harness.ts';

test('a program that asks to close is told that it has ended', async () => {
  const script = `echo '{"place":"away","roostClose":true}'
while read -r line; do case $line in *'"ended":"closed"'*) exit 0 ;; esac; done`;
  const clock = monotonicClock();
  const harness = new ProgramHarness({
    connection: { kind: 'program', program: ['sh', '-c', script], folder: '/' },
    ports: { clock, makeTimer: (fire) => clockTimer(clock, fire) },
    leaveMs: 900,
    onNotice() {},
    onStderr() {},
  });
  onTestFinished(() => harness.end());
  await harness.open();
  // Shorter than the time after which the silent program would count as hung.
  await expect(harness.until(() => false, 5000)).rejects.toThrow(ProgramLost);
});
