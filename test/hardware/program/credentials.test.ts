/** A numeric password that is cut off looks like a port, so it must be hidden before truncation. */

import { expect, test } from 'vitest';
import { readPadLine, readRobotLine } from '../../../hardware/program/read-report.ts';
import { joinProblems } from '../../../hardware/program/reported.ts';
import { StderrLog } from '../../../hardware/program/stderr-log.ts';
import { LINE } from '../../../monitor/ingest/fields.ts';
import { hideCredentials } from '../../../src/runtime/credentials.ts';

/** What the member makes of a body's report. */
const published = (report: unknown): string => hideCredentials(JSON.stringify(report));

function lastException(text: string): string | null {
  const log = new StderrLog({
    clock: { nowMs: () => 0 },
    makeTimer: () => ({ set() {} }),
    onNotice() {},
  });
  log.newReader().hear(Buffer.from(`OSError: ${text}\n`));
  return log.recentException;
}

test.each<[string, (text: string) => unknown]>([
  ["a robot's fault", (fault) => published(readRobotLine(JSON.stringify({ fault })))],
  [
    "a pad's structured alarm",
    (text) => published(readPadLine(JSON.stringify({ alarm: { text } }))),
  ],
  ['an invalid field', (battery) => readRobotLine(JSON.stringify({ battery }))],
  ["the library's errors", (text) => published(joinProblems([text]))],
  ['the exception of a crash', lastException],
  ["an older member's text in the monitor", (text: string) => LINE.read(text)],
])('no part of a password remains in %s, wherever the text is truncated', (_, show) => {
  const shown = (padding: number): string =>
    JSON.stringify(show(`${'x'.repeat(padding)} rtsp://me:7777@cam --password 7777`));
  expect(shown(0)).toContain('@cam');
  for (let padding = 0; padding < 520; padding += 1) expect(shown(padding)).not.toContain('7');
});

test('the exception of a crash shows neither a key nor the path of a URL', () => {
  expect(lastException(`${'ab'.repeat(32)} https://ntfy.example/topic failed`)).toBe(
    'OSError: ... https://ntfy.example/... failed',
  );
});
