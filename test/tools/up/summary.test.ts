/** What `roost up` prints for an admission, and when it exits. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { endWith, plainLine } from '../../../tools/up/run-swarm.ts';
import { record } from '../../firmware/telemetry/gateway/reports/stage.ts';
import { unreadableNumbers } from '../../support/unreadable.ts';

test('an admission is printed with its local time and robot', () => {
  const t = new Date(2026, 2, 4, 8, 30, 1).getTime();
  expect(plainLine({ ...record('enter', { pad: 'p1' }), t }, undefined)).toMatchInlineSnapshot(`
    "08:30:01  r3 is cleared to charge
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
    seconds: 4321.9,
    entries: 3,
    entriesByRobot: { r1: 1, r2: 2 },
    waitP50Ms: 2000,
    waitMaxMs: 597_550,
    overlaps,
    leaders: 1,
    tokens: 1,
    restarts: {},
  });
  expect(exit).toHaveBeenCalledWith(code);
  expect(unreadableNumbers(String(write.mock.calls[0]![0]))).toEqual([]);
  expect(write.mock.calls[0]![0]).toMatchSnapshot();
});
