/** `roost replay` as a user sees it: what it prints, where, and how it ends. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { version } from '../../../firmware/platform/manifest.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { traceOf } from '../../sim/replay/storms.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
let lines: readonly string[] = [];

beforeAll(() => {
  lines = traceOf(1, 10_000);
});

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return name;
}

const whole = (some: readonly string[]) => `${some.join('\n')}\n`;

/** The counts, the line numbers and the order of the members follow the protocol. */
const withoutCounts = (text: string): string =>
  text.replaceAll(/\b\d+(,\d{3})*\b/g, 'N').replaceAll(/\b[pr]\d(, [pr]\d)*\b/g, 'IDS');

function replay(...args: string[]) {
  return roostHere(['replay', ...args], { cwd: folder });
}

describe('a matching trace', () => {
  test('exits with 0, and prints how much was compared', async () => {
    const { code, stdout, stderr } = await replay(file('good.ndjson', whole(lines)));
    expect([code, stderr]).toEqual([0, '']);
    expect(withoutCounts(stdout)).toMatchInlineSnapshot(`
      "good.ndjson: replay matches the recording (N runs of IDS, N steps, N outputs)
      "
    `);
  });

  test('with --json gives one document', async () => {
    const { code, stdout } = await replay(file('json.ndjson', whole(lines)), '--json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toEqual({
      schemaVersion: 1,
      lives: expect.any(Number),
      steps: expect.any(Number),
      outputs: expect.any(Number),
      differences: [],
    });
  });

  test('with --member replays only that member', async () => {
    const { code, stdout } = await replay(file('one.ndjson', whole(lines)), '--member', 'r3');
    expect([code, stdout.match(/\b[pr]\d\b/g)]).toEqual([0, ['r3']]);
  });

  test('with a truncated last line is replayed with a warning', async () => {
    const text = whole(lines);
    const { code, stdout, stderr } = await replay(file('cut.ndjson', text.slice(0, -20)));
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^cut\.ndjson: /)]);
    expect(stderr.replace(`:${lines.length}:`, ':LAST:')).toMatchInlineSnapshot(`
      "roost: cut.ndjson:LAST: ignoring the last line, which is truncated
      "
    `);
  });

  test('from another version is replayed with a warning', async () => {
    const older = whole(lines).replaceAll(`"roost":"${version}"`, '"roost":"0.0.9"');
    const { code, stderr } = await replay(file('older.ndjson', older));
    expect(code).toBe(0);
    expect(stderr.replace(version, 'VERSION')).toMatchInlineSnapshot(`
      "roost: older.ndjson was recorded with Roost 0.0.9, but this is Roost VERSION
      "
    `);
  });
});

describe('a differing trace', () => {
  function changed(): { readonly text: string; readonly number: number } {
    const index = lines.findIndex((line) => line.includes('"kind":"request"'));
    const record = JSON.parse(lines[index]!);
    record.message.urgency = 3;
    return { text: whole(lines.with(index, JSON.stringify(record))), number: index + 1 };
  }

  test('exits with 6, and prints the line, the recorded and the replayed output', async () => {
    const { text, number } = changed();
    const { code, stdout, stderr } = await replay(file('odd.ndjson', text));
    expect([code, stderr]).toEqual([6, '']);
    const [head, recorded, now, change, end] = stdout.split('\n');
    expect(head).toContain(`odd.ndjson:${number}: `);
    expect(recorded).toMatch(/^ {2}recorded {2}\{.*"urgency":3/);
    expect(now).toMatch(/^ {2}replayed {2}\{.*"urgency":[0-2]/);
    expect(change).toMatch(/^ {2}changed {3}message\.urgency: 3 -> [0-2]$/);
    expect(withoutCounts(`${head}\n${end}`)).toMatchInlineSnapshot(`
      "odd.ndjson:N: IDS behaves differently from the recording
      odd.ndjson: N difference found (matched until then: N runs of IDS, N steps, N outputs)"
    `);
  });

  test('with --json has the difference in the document', async () => {
    const { text, number } = changed();
    const { code, stdout } = await replay(file('odd.ndjson', text), '--json');
    expect(code).toBe(6);
    expect(JSON.parse(stdout).differences).toEqual([
      {
        line: number,
        member: expect.stringMatching(/^r\d$/),
        expected: expect.objectContaining({ event: 'tx', kind: 'request' }),
        got: expect.objectContaining({ event: 'tx', kind: 'request' }),
      },
    ]);
  });
});

describe('replay exits with 3 for a trace that is', () => {
  test.each([
    [
      'cut in the middle',
      () => whole(lines.with(7, lines[7]!.slice(0, 30))),
      /^roost: t:8: .*head -n 7/,
    ],
    [
      'without frames',
      () => '{"v":1,"t":1,"mono":1,"from":"r1","boot":1,"seq":1,"event":"boot"}\n',
      /^roost: t:1: .*--trace-frames/,
    ],
    [
      'of another format',
      () => whole(lines).replaceAll('"format":1', '"format":2'),
      /^roost: t:1: .*format 2/,
    ],
    ['empty', () => '', /^roost: t: .*--trace/],
  ])('%s', async (_, text, message) => {
    const { code, stdout, stderr } = await replay(file('t', text()));
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr).toMatch(message);
    expect(stderr.split('\n')).toHaveLength(2);
  });

  test('not text', async () => {
    const name = file('zeros', '\0'.repeat(17 * 1024 * 1024));
    const { code, stdout, stderr } = await replay(name);
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: zeros:1: line is too long to be a trace record; use a file recorded with --trace
      "
    `);
  });

  test('without the requested member', async () => {
    const { code, stderr } = await replay(file('t', whole(lines)), '--member', 'r77');
    expect(code).toBe(3);
    expect(stderr).toMatch(/^roost: t: .*\br77\b/);
  });

  test('missing, or a folder', async () => {
    expect(await replay('none')).toEqual({
      code: 3,
      stdout: '',
      stderr: expect.stringMatching(/^roost: none: .*ENOENT/),
    });
    const { code, stdout, stderr } = await replay('.');
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: . is a directory; specify a trace file, for example ./r1.ndjson
      "
    `);
  });
});

test.each([['demo'], ['robot', 'r1'], ['pad', 'p1']])(
  '--trace-frames without --trace: %s',
  async (...args) => {
    const { code, stderr } = await roostHere([...args, '--trace-frames'], { cwd: folder });
    expect(code).toBe(2);
    expect(stderr).toMatchSnapshot();
  },
);
