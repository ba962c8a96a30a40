import { expect, test } from 'vitest';
import { createFlashReporter } from '../../../tools/flash/result.ts';

/** r1 succeeds, and r2 fails. */
function flashTwo(options: { verbose?: boolean }, isTTY = false): string {
  let text = '';
  const stream = { isTTY, columns: 12, write: (more: string) => (text += more) };
  const reporter = createFlashReporter(options, stream as never);
  reporter.detail('sending files to r1');
  reporter.done('r1: started');
  reporter.detail('sending files to r2');
  reporter.explainFailure();
  return text.replaceAll('roost: ', '');
}

test('only the board that fails shows its details', () => {
  expect(flashTwo({})).toBe('r1: started\nsending files to r2\n');
});

test('--verbose shows every detail once', () => {
  expect(flashTwo({ verbose: true })).toBe(
    'sending files to r1\nr1: started\nsending files to r2\n',
  );
});

test('a terminal shows the latest detail in one line, which the next output erases', () => {
  expect(flashTwo({}, true).split('\r\x1b[K')).toEqual([
    ...['', 'sending fil', 'r1: started\n'],
    ...['sending fil', 'sending files to r2\n'],
  ]);
});
