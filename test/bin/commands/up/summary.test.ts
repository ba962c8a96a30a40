/** What `roost up` prints for an admission, and when it exits. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { plainLine } from '../../../../bin/commands/up/plain-lines.ts';
import { endWith } from '../../../../bin/commands/up/run-swarm.ts';
import { record } from '../../../firmware/telemetry/gateway/reports/stage.ts';

test('an admission is printed with its time and robot', () => {
  expect(plainLine(record('enter', { pad: 'p1' }), undefined)).toMatchInlineSnapshot(`
    "00:00:01.0  r3 is cleared to charge
    "
  `);
});

test.each([
  [0, 0],
  [2, 6],
])('the summary of a run with %i overlaps ends with exit code %i', (overlaps, code) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  onTestFinished(() => {
    write.mockRestore();
    exit.mockRestore();
  });
  // Called through a wider type, because `endWith` returns here.
  const end: (...args: Parameters<typeof endWith>) => void = endWith;
  end({
    seconds: 60,
    entries: 3,
    entriesByRobot: { r1: 1, r2: 2 },
    waitP50Ms: 2000,
    waitMaxMs: 9000,
    overlaps,
    leaders: 1,
    tokens: 1,
    restarts: {},
  });
  expect(exit).toHaveBeenCalledWith(code);
  expect(write.mock.calls[0]![0]).toMatchSnapshot();
});
