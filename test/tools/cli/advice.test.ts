import { expect, onTestFinished, test, vi } from 'vitest';
import { commandFor, setInvocation, swarmCommand } from '../../../firmware/index.ts';
import { advise, FLASH_ALL, roost, UP } from '../../../src/protocol/fix.ts';
import { adviceText } from '../../../tools/cli/advice.ts';
import { withInvokedCommand } from '../../../tools/cli/say.ts';

const INVOCATION = {
  config: 'my farm.yaml',
  set: ['zone=a'],
  method: { option: '--here', id: 'r1' },
};

test.each<[string, () => string]>([
  ['roost flash r1 --status --here OPTIONS', () => commandFor('flash', 'r1', '--status')],
  ['roost flash r2 --status OPTIONS', () => commandFor('flash', 'r2', '--status')],
  [
    'roost flash r1 --ssh a@b OPTIONS',
    () => commandFor('flash', 'r1', '', { method: { option: '--ssh a@b' } }),
  ],
  ['roost flash --status OPTIONS -- -r', () => commandFor('flash', '-r', '--status')],
  ['roost up OPTIONS', () => swarmCommand('up', '', INVOCATION)],
  [
    '"roost flash --all OPTIONS" or "roost up OPTIONS"',
    () => adviceText(advise`${FLASH_ALL} or ${UP}`),
  ],
  ['Run "roost release p1 OPTIONS".', () => adviceText(advise`Run ${roost('release', 'p1')}.`)],
  [
    'fault: roost flash --all',
    () => withInvokedCommand(adviceText(advise`fault: ${'roost flash --all'}`)),
  ],
])('advice is printed as %s', (expected, print) => {
  setInvocation(INVOCATION);
  vi.stubEnv('ROOST_COMMAND', 'roost');
  onTestFinished(() => {
    setInvocation({});
    vi.unstubAllEnvs();
  });
  expect(print()).toBe(expected.replaceAll('OPTIONS', "-c 'my farm.yaml' --set zone=a"));
});

test("a command for a board does not get this computer's path to roost", () => {
  vi.stubEnv('ROOST_COMMAND', 'bin/roost');
  onTestFinished(() => void vi.unstubAllEnvs());
  const remote = 'ssh pi@r1 sudo -u roost roost doctor';
  expect(withInvokedCommand(`roost demo, ${remote}`)).toBe(`bin/roost demo, ${remote}`);
});
