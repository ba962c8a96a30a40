/** Each style of Python program gets the best result that any release gave it. */

import { expect, test, vi } from 'vitest';
import { measure } from '../../released/python/measure.ts';
import { type Loss, losses, type Outcome } from '../../released/python/outcome.ts';
import { RECORDED, recordedFor } from '../../released/python/recorded.ts';
import { STYLES } from '../../released/python/styles.ts';
import { ROOT } from './program.ts';

vi.setConfig({ maxConcurrency: 2 });

/** No rule serves both these styles and the ones that they look like. */
const CONFLICTS: Readonly<Record<string, readonly Loss[]>> = {
  // They look like a loop that steers, so stopping the motors wins.
  'pump-loop': ['cut'],
  'pump-named-loop': ['cut'],
  'save-with-sleeps': ['cut'],
  'thread-pump-roost-loop': ['cut'],
  // It looks like the wait for the next motor command.
  'pump-queue': ['cut'],
  // They look like the wait for a script or a thread that drives.
  'pump-run': ['cut'],
  'script-long': ['cut', 'ends-later'],
  'thread-long': ['cut'],
  'thread-watched': ['cut', 'ends-later'],
  'thread-listener': ['fault', 'ends-later'],
  'thread-in-c': ['fault', 'ends-later'],
  // They look like a wait that times a pump, and spend it with the motors off.
  'sequence-event': ['ends-later'],
  'thread-blocked': ['ends-later'],
  // For 3 s after it has opened its file, it looks like a save.
  'camera-encoding': ['drives-longer', 'ends-later'],
  // Its thread looks like background work, which must be left alone.
  'thread-variable': ['drives-on'],
  // It looks like a steering loop with a misleading name, which must not hide a cliff.
  'serial-status-slow-poll': ['swap'],
  // On another thread, this sensor would swap the replies of the port.
  'gauge-on-the-port': ['pauses'],
};

function regressions(name: string, outcome: Outcome | null): string[] {
  if (outcome === null) return ['refused'];
  return losses(outcome, recordedFor(name)).filter((loss) => !CONFLICTS[name]?.includes(loss));
}

test.concurrent.for(Object.keys(STYLES))('a style is served no worse: %s', async (name) => {
  const outcome = await measure(ROOT, name);
  expect(regressions(name, outcome), JSON.stringify(outcome)).toEqual([]);
});

test('the comparison finds exactly the known faults in 0.6.0', () => {
  const fails = (name: string) => regressions(name, RECORDED['0.6.0']![name]!).length > 0;
  expect(Object.keys(STYLES).filter(fails).join(' ')).toMatchInlineSnapshot(
    `"pump-event pump-asyncio-run save-json save-loop save-long-loop save-rows save-rename script-shell script-popen script-named script-pipe thread thread-roost thread-pool thread-event thread-global-event thread-from-import thread-orders thread-results cliff-lock cliff-lock-plain cliff-lock-shared-with-gauge cliff-lock-serial cliff-named cliff-named-serial cliff-named-on-the-port cliff-named-loop-on-the-port cliff-sequence gauge gauge-plain gauge-serial"`,
  );
});
