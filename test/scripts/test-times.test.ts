import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { cpuSeconds } from '../../scripts/cpu-time.ts';
import { formatTimes } from '../../scripts/test-times.ts';

test('the CPU time includes child processes that have exited', () => {
  const before = cpuSeconds() - process.cpuUsage().user / 1e6 - process.cpuUsage().system / 1e6;
  execFileSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 150_000);']);
  const after = cpuSeconds() - process.cpuUsage().user / 1e6 - process.cpuUsage().system / 1e6;
  expect(after - before).toBeGreaterThan(0.1);
});

test('a summary lists the total, the projects and the ten slowest files', () => {
  const files = Array.from({ length: 11 }, (_, index) => ({
    file: `test/${index}.test.ts`,
    project: index === 0 ? 'boards' : 'system',
    startMs: 1000 * index,
    endMs: 3000 * index + 500,
    cpuSeconds: index / 2,
  }));
  const total = { startMs: 0, endMs: 32_000, cpuSeconds: 30 };
  expect(formatTimes(total, files)).toMatchInlineSnapshot(`
    "
      CPU s  elapsed s
       30.0       32.0  all
        0.0        0.5  boards (1 file)
       27.5       29.5  system (10 files)
        5.0       20.5  test/10.test.ts
        4.5       18.5  test/9.test.ts
        4.0       16.5  test/8.test.ts
        3.5       14.5  test/7.test.ts
        3.0       12.5  test/6.test.ts
        2.5       10.5  test/5.test.ts
        2.0        8.5  test/4.test.ts
        1.5        6.5  test/3.test.ts
        1.0        4.5  test/2.test.ts
        0.5        2.5  test/1.test.ts

    "
  `);
});
