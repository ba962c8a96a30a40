import { expect, onTestFinished, test, vi } from 'vitest';
import { withInvokedOptions } from '../../../bin/terminal/advice.ts';
import { withInvokedCommand } from '../../../bin/terminal/shell.ts';

const INVOCATION = {
  config: 'my farm.yaml',
  set: ['zone=a'],
  method: { option: '--here', id: 'r1' },
};

test.each([
  ['(see roost flash r1 --status)', '(see roost flash r1 --status --here OPTIONS)'],
  ['roost flash r2 --status', 'roost flash r2 --status OPTIONS'],
  ['roost flash r1 --rollback --ssh a@b', 'roost flash r1 --rollback OPTIONS --ssh a@b'],
  ['roost flash --status -- -r', 'roost flash --status OPTIONS -- -r'],
  ['roost flash --all or roost up first', 'roost flash --all OPTIONS or roost up OPTIONS first'],
  ['roost member rank r1 9', 'roost member rank r1 OPTIONS 9'],
  ['roost init -c swarm.yaml --mosquitto b', "roost init -c 'my farm.yaml' --mosquitto b"],
  ['the next roost flash may fail', 'the next roost flash may fail'],
  ['roost build --arch arm64', 'roost build --arch arm64'],
])('"%s" is printed as "%s"', (advice, expected) => {
  const printed = withInvokedOptions(advice, INVOCATION);
  expect(printed).toBe(expected.replaceAll('OPTIONS', "-c 'my farm.yaml' --set zone=a"));
  expect(withInvokedOptions(printed, INVOCATION)).toBe(printed);
});

test("a command for a board does not get this computer's path to roost", () => {
  vi.stubEnv('ROOST_COMMAND', 'bin/roost');
  onTestFinished(() => void vi.unstubAllEnvs());
  const remote = 'ssh pi@r1 sudo -u roost roost doctor';
  expect(withInvokedCommand(`roost demo, ${remote}`)).toBe(`bin/roost demo, ${remote}`);
});
