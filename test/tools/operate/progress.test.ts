import { expect, onTestFinished, test, vi } from 'vitest';
import { Progress } from '../../../tools/operate/all.ts';

test('a slow command names the members that it waits for, once for each change', () => {
  vi.useFakeTimers();
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    vi.useRealTimers();
    write.mockRestore();
  });
  const progress = new Progress('park');
  progress.expect(['r1', 'r2', 'r3']);
  for (const id of ['r2', 'r1']) {
    progress.finish(id);
    vi.advanceTimersByTime(6000);
  }
  progress.close();
  progress.finish('r3');
  vi.advanceTimersByTime(6000);
  expect(write.mock.calls.map(([text]) => text)).toEqual([
    'roost: park: 1 of 3 done; waiting for r1, r3\n',
    'roost: park: 2 of 3 done; waiting for r3\n',
  ]);
});
