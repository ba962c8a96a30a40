import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { matchingPort } from '../../../hardware/serial/matching-port.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test('a pattern names a port only while it matches exactly one', () => {
  const [pattern, first, second] = ['usb-Arduino*', 'usb-Arduino_1', 'usb-Arduino_2'].map((name) =>
    join(folder, name),
  ) as [string, string, string];
  writeFileSync(join(folder, 'usb-Radio_1'), '');
  expect(matchingPort(pattern)).toBe(pattern);
  writeFileSync(first, '');
  expect(matchingPort(pattern)).toBe(first);
  writeFileSync(second, '');
  expect(() => matchingPort(pattern)).toThrow(`${first}, ${second}`);
});
