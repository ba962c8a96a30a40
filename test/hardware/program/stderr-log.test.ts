import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { OutputBuffer } from '../../../firmware/telemetry/output/buffer.ts';
import { readInSlices } from '../../../hardware/program/line-reader.ts';
import { ProcessLink } from '../../../hardware/program/process-link.ts';
import {
  MAX_BYTES_PER_WINDOW,
  MAX_LINES_PER_WINDOW,
  StderrLog,
} from '../../../hardware/program/stderr-log.ts';
import { FakeClock } from '../../support/clock.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();

function setUp() {
  const time = new FakeClock();
  const lines: string[] = [];
  const notices: string[] = [];
  const ports = {
    ...{ clock: time, makeTimer: time.makeTimer },
    onStderr: (line: string) => void lines.push(line),
    onNotice: (text: string) => void notices.push(text),
  };
  const log = new StderrLog(ports);
  const reader = log.newReader();
  const write = (text: string) => reader.hear(Buffer.from(text));
  return { time, lines, notices, ports, log, write };
}

test('a flood is cut off, reported with its last line, and logging resumes', async () => {
  const { time, lines, notices, write } = setUp();
  write(`${'no frame\n'.repeat(MAX_LINES_PER_WINDOW + 1000)}last\n`);
  await time.pass(59_999);
  expect([lines.length, notices]).toEqual([MAX_LINES_PER_WINDOW, []]);
  await time.pass(1);
  write('better\n');
  expect(lines.slice(MAX_LINES_PER_WINDOW)).toEqual(['last', 'better']);
  expect(notices).toMatchInlineSnapshot(`
    [
      "dropped 8,004 bytes (1,001 lines) of the program's stderr: the log is limited to 200 lines or 64 KB per minute; log less, or log to a separate file",
    ]
  `);
});

test('a program within the limit loses nothing', async () => {
  const { time, lines, notices, write } = setUp();
  for (let minute = 0; minute < 3; minute++) {
    write('fine\n'.repeat(MAX_LINES_PER_WINDOW));
    await time.pass(60_000);
  }
  expect([lines.length, notices]).toEqual([3 * MAX_LINES_PER_WINDOW, []]);
});

test.each(['x', 'é', '\x1b'])('long lines of %j count by their size in the log', (character) => {
  const { lines, write } = setUp();
  write(`${character.repeat(5000)}\n`.repeat(100));
  expect(lines.length).toBeGreaterThan(0);
  expect(Buffer.byteLength(lines.join(''))).toBeLessThanOrEqual(MAX_BYTES_PER_WINDOW);
});

test('an endless line is reported once a minute', async () => {
  const { time, lines, notices, write } = setUp();
  for (let minute = 0; minute < 2; minute++) {
    for (let chunk = 0; chunk < 100; chunk++) write('x'.repeat(10_000));
    await time.pass(60_000);
  }
  expect(lines).toEqual([]);
  expect(notices).toEqual(Array(2).fill(expect.stringMatching(/\b1,000,000\b/)));
});

test('closing reports what was dropped, and leaves no timer', () => {
  const { time, notices, log, write } = setUp();
  write('x\n'.repeat(MAX_LINES_PER_WINDOW + 1));
  log.close();
  write('x\n');
  expect([notices.length, time.pending]).toEqual([1, 0]);
});

test('a restart of the program does not reset the limit', async () => {
  const { time, lines, ports } = setUp();
  let exits = 0;
  // The program exits on request, once its output has been read.
  const script = `seq ${MAX_LINES_PER_WINDOW} >&2; read -r line`;
  const link = new ProcessLink({ kind: 'program', program: ['sh', '-c', script], folder }, ports, {
    ...{ onUp: () => {}, onBytes: () => {} },
    onDown: () => void exits++,
  });
  onTestFinished(() => link.close());
  await time.pass(0);
  await until('the first run is logged', () => lines.length === MAX_LINES_PER_WINDOW);
  link.write('\n');
  await until('the first run has exited', () => exits === 1);
  await time.pass(1000);
  link.write('\n');
  await until('the second run has exited', () => exits === 2);
  await link.close();
  // Only the last dropped line is added.
  expect(lines.length).toBeLessThanOrEqual(MAX_LINES_PER_WINDOW + 2);
});

test.each([
  'Traceback (most recent call last):\n  File "a.py", line 2, in dock\n    turn()\nwheels.Stuck: left',
  'TypeError: stuck\n    at dock (file:///a.js:2:3)',
])('a traceback is logged whole, with its indentation, during a flood: %j', (traceback) => {
  const { lines, write } = setUp();
  write(`${'x\n'.repeat(1000)}${traceback}\n`);
  expect(lines.slice(MAX_LINES_PER_WINDOW).join('\n')).toBe(traceback);
  write(`${traceback}\n`.repeat(1000));
  expect(lines.length).toBe(2 * MAX_LINES_PER_WINDOW);
});

test('a flood is read in small parts between other work, and its last error is the reason for the exit', async () => {
  const { time, ports } = setUp();
  let [sinceTurn, most, total, reason] = [0, 0, 0, ''];
  const count = (bytes: number) => {
    sinceTurn += bytes;
    total += bytes;
  };
  const script =
    'y=$(seq 100000 | sed s/.*/y/); echo "$y"; echo "$y" >&2; echo OSError: x >&2; exit 1';
  const link = new ProcessLink(
    { kind: 'program', program: ['sh', '-c', script], name: 'a', folder },
    { ...ports, onOutput: (line) => count(line === 'y' ? 2 : 0) },
    {
      onUp() {},
      onBytes: ({ length }) => count(length),
      onDown(text) {
        reason = text;
      },
    },
  );
  onTestFinished(() => link.close());
  void time.pass(0);
  while (reason === '') {
    await new Promise(setImmediate);
    [most, sinceTurn] = [Math.max(most, sinceTurn), 0];
  }
  expect([total, reason]).toEqual([400_000, expect.stringContaining('OSError: x')]);
  expect(most).toBeLessThanOrEqual(4096);
});

test('reading never pauses inside a line that has arrived whole', async () => {
  const text = [200, 200, 200, 1500, 200].map((length) => `${'x'.repeat(length)}\n`).join('');
  let heard = '';
  readInSlices(new PassThrough().end(text), (slice) => {
    heard += slice;
  });
  while (heard !== text) {
    await new Promise(setImmediate);
    expect(heard.at(-1)).toBe('\n');
  }
});

test('the output keeps the last state of a long progress bar, and marks a line that it omits', () => {
  const { ports } = setUp();
  const output = new OutputBuffer(ports.clock);
  const reader = new StderrLog({
    ...ports,
    onOutput: (...line) => output.add(...line),
  }).newReader();
  for (let step = 1; step <= 20_000; step++)
    reader.hear(Buffer.from(`\r\x1b[32mstep ${step}\x1b[0m`));
  reader.hear(Buffer.from(`\n${'x'.repeat(70_000)}\nnext\n`));
  const { lines } = output.read({ stream: '', after: 0 }, 10_000);
  expect(lines.map(({ text }) => text)).toEqual([
    'step 20000',
    expect.stringContaining('omitted'),
    'next',
  ]);
});
