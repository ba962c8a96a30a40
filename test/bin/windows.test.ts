import { expect, onTestFinished, test, vi } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { roostHere } from './roost-here.ts';

const cwd = scratchFolder();

function onWindows(command: string) {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  onTestFinished(() => platform.mockRestore());
  return roostHere(command.split(' '), { cwd });
}

test.each(['flash --all', 'flash r1 --sd D:', 'build', 'up', 'robot r1'])(
  'on Windows, %s advises WSL',
  async (command) => {
    expect(await onWindows(command)).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('WSL'),
    });
  },
);

test('on Windows, init --hub works', async () => {
  expect(await onWindows('init lab --hub p1')).toMatchObject({ code: 0 });
});
