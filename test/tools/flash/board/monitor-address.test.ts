import { expect, test } from 'vitest';
import { monitorLines } from '../../../../tools/flash/board/monitor-address.ts';

test.each([
  ['--host 0.0.0.0', 'is at http://10.0.0.5:8080;'],
  ['"--host=10.1.1.1 --http 9000"', 'is at http://10.1.1.1:9000;'],
  ['--host fd00::5', 'is at http://[fd00::5]:8080;'],
  ['', 'To open it at http://10.0.0.5:8080, add --host 0.0.0.0'],
])('the address follows the options %s', (options, text) => {
  expect(monitorLines('10.0.0.5', options)[0]).toContain(text);
});

test('explains how to enable commands, unless they are enabled', () => {
  expect(monitorLines(null, '').join()).toContain('--tokens');
  expect(monitorLines(null, '--tokens /x').join()).not.toContain('--tokens');
});
