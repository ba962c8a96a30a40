import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadGpioBinding } from '../../../hardware/gpio/binding.ts';
import { type Access, describeGpioError } from '../../../hardware/gpio/errors.ts';
import { FakeGpiox } from './fake-gpiox.ts';

describe('loading the GPIO package', () => {
  const fix = 'npm install @iiot2k/gpiox@2.1.4';

  test('fails with a fix if it is not installed', async () => {
    const load = () => import('no-such-package' as string);
    await expect(loadGpioBinding(load)).rejects.toThrow(fix);
    await expect(loadGpioBinding(load)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: GPIO access requires the package @iiot2k/gpiox, which is not installed; run npm install @iiot2k/gpiox@2.1.4 on the Raspberry Pi, or use an Arduino (johnny-five: firmata)]`,
    );
  });

  test('fails with a fix if it is empty, as on a non-ARM machine', async () => {
    await expect(loadGpioBinding(async () => ({ default: {} }))).rejects.toThrow(fix);
    await expect(loadGpioBinding(async () => ({}))).rejects.toThrow(fix);
  });

  test('passes on the package’s load error', async () => {
    const load = async () => {
      throw new Error('libstdc++.so.6: cannot open shared object file');
    };
    await expect(loadGpioBinding(load)).rejects.toThrow(/libstdc\+\+\.so\.6: cannot open/);
  });

  test('returns the binding if it is installed', async () => {
    const gpiox = new FakeGpiox();
    await expect(loadGpioBinding(async () => ({ default: gpiox }))).resolves.toBe(gpiox);
  });

  test('succeeds on this machine if and only if it is ARM', async () => {
    const loading = loadGpioBinding();
    if (process.arch.startsWith('arm')) expect(await loading).toHaveProperty('init_gpio');
    else await expect(loading).rejects.toThrow(fix);
  });
});

describe('why a pin cannot be used', () => {
  const access = (state: Record<string, Access>) => (path: string) => state[path] ?? 'absent';

  test.each([
    ['no chip', {}],
    ['no permission', { '/dev/gpiochip0': 'denied' }],
    ['an old kernel', { '/dev/gpiochip0': 'fine' }],
    ['a Pi 5 of old', { '/dev/gpiochip4': 'denied' }],
  ] as const)('%s', (_what, state) => {
    expect(describeGpioError('GPIO17', 'chip error', access(state))).toMatchSnapshot();
  });

  test.each(['sys error', 'pin used', 'inv. mode', ''])('%j', (detail) => {
    expect(describeGpioError('GPIO17', detail)).toMatchSnapshot();
  });

  test('checks the real machine for a GPIO chip by default', () => {
    const isThere = ['/dev/gpiochip0', '/dev/gpiochip4'].some((path) => existsSync(path));
    const message = describeGpioError('GPIO17', 'chip error');
    const withoutChip = describeGpioError('GPIO17', 'chip error', access({}));
    expect(message === withoutChip).toBe(!isThere);
  });
});
