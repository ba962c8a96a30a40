/** `roost view` opens every kind of trace, at any moment. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test } from 'vitest';
import type { Model } from '../../../monitor/viewer/model.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { RELEASES } from '../../released/releases.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const START_MS = Date.UTC(2026, 2, 4, 23, 50);

function write(name: string, lines: readonly (object | string)[]): string {
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  writeFileSync(join(folder, name), texts.join('\n'));
  return name;
}

const run = (...args: string[]) => roostHere(['view', ...args], { cwd: folder });

async function view(...args: string[]): Promise<{ model: Model; html: string; stderr: string }> {
  const { code, stderr } = await run(...args);
  expect(code, stderr).toBe(0);
  const html = readFileSync(join(folder, `${args[0]}.html`), 'utf8');
  return { model: JSON.parse(/id="model">([^<]*)</.exec(html)![1]!), html, stderr };
}

/** A member's record. Each robot's computer has been running for a different time. */
function record(from: string, seconds: number, event: string, more: object = {}) {
  const mono = 1000 * seconds + 1e6 * Number(from.slice(1));
  const lease = event === 'enter' && { until: mono + 180_000 };
  return {
    v: 1,
    t: START_MS + 1000 * seconds,
    mono,
    from,
    boot: 1,
    seq: 1,
    event,
    ...lease,
    ...more,
  };
}

const turn = (robot: string, from: number, to: number) => [
  record(robot, from, 'enter', { pad: 'p1', fence: [1, from] }),
  record(robot, to, 'exit', { pad: 'p1', fence: [1, from], reason: 'done' }),
];

function occupancy({ lanes }: Model): string[] {
  return lanes
    .find(({ id }) => id === 'beliefs p1')!
    .bars.map(({ label, fromMs, toMs }) =>
      [label.split(' ')[0], (fromMs - START_MS) / 1000, (toMs - START_MS) / 1000].join(' '),
    );
}

describe.each(RELEASES)('of release $name', (release) => {
  test.each(release.files('traces'))('%s opens with all its frames', async (name) => {
    const lines = release.unpacked(`traces/${name}`).toString().trimEnd().split('\n');
    const { model, stderr } = await view(write('released.ndjson', lines));
    expect(stderr).not.toContain('warning');
    expect(model.frames.sender).not.toContain(-1);
    const sent = lines.map((line) => JSON.parse(line)).filter(({ event }) => event === 'tx');
    const shown = model.frames.words.filter((_, frame) => model.frames.seenSent[frame]);
    expect(shown).toHaveLength(sent.filter(({ frame }) => frame !== undefined).length);
    expect(shown.map((words) => model.words[words]).join()).not.toMatch(/undefined|#\d|,,/);
  });

  test("the monitor's export opens with its charges", async () => {
    writeFileSync(join(folder, 'history.sqlite'), release.unpacked('history.sqlite.br'));
    using history = new DatabaseSync(join(folder, 'history.sqlite'));
    const rows = history.prepare('SELECT event, what FROM events ORDER BY id').all();
    const lines = rows.map(({ what }) => String(what));
    const { model } = await view(write('export.ndjson', lines));
    const charges = model.lanes
      .filter(({ id }) => id.startsWith('beliefs'))
      .flatMap(({ bars }) => bars);
    expect(charges.length).toBeGreaterThanOrEqual(
      rows.filter(({ event }) => event === 'enter').length,
    );
    expect(charges.length).toBeGreaterThan(3);
  });
});

test('the files of several computers are merged by their wall clocks', async () => {
  mkdirSync(join(folder, 'boards'));
  const frame = { frame: 'r2/1/1', kind: 'election', message: { kind: 'election', epoch: 1 } };
  // The clock of r1 is a little behind, so it receives the frame before it was sent.
  write('boards/r1.ndjson', [record('r1', 0.9, 'rx', frame), ...turn('r1', 70, 100)]);
  write('boards/r2.ndjson', [record('r2', 1, 'tx', frame), ...turn('r2', 10, 70.1)]);
  const { model } = await view('boards');
  expect(occupancy(model)).toEqual(['r2 10 70.1', 'r1 70 100']);
  expect(model.frames.name).toEqual(['r2/1/1']);
  expect(model.members.map(({ id }) => id)).toEqual(['r1', 'r2']);
});

test.each([
  ['0s', 0],
  ['15min', 900],
  ['2026-03-04 23:55 UTC', 300],
  [new Date(START_MS + 1_200_000).toTimeString().slice(0, 5), 1200],
])('--at %s opens the diagram %i s after the start', async (at, seconds) => {
  const { model } = await view(
    write('night.ndjson', [...turn('r1', 0, 9), ...turn('r2', 1800, 1809)]),
    '--at',
    at,
  );
  expect(model.opensAtMs).toBe(START_MS + 1000 * seconds);
});

test('a trace that is too long for a page has the frames around --at, and all events', async () => {
  const frames = Array.from({ length: 130_000 }, (_, n) =>
    record('r1', n, 'tx', { frame: `r1/1/${n}` }),
  );
  const lines = [...frames, ...turn('r2', 129_999, 130_001)];
  const { model, html } = await view(write('long.ndjson', lines), '--at', '1min');
  expect(model.frames.name.slice(0, 2)).toEqual(['r1/1/0', 'r1/1/1']);
  expect(model.frames.name).toHaveLength(119_998);
  expect(occupancy(model)).toEqual(['r2 129999 130001']);
  expect(html).toContain('Partial trace');
});

test('damaged lines, unknown frames and a wrong clock are reported or skipped, and the rest opens', async () => {
  const markup = '</script><img src=x>';
  const odd = [{ kind: 'hold', pad: 0 }, { kind: 'later' }, null, 7].map((message, n) =>
    record('r1', 2, 'tx', { frame: `r1/1/${n}`, kind: 'hold', message }),
  );
  const early = record('r3', -3600, 'alarm', { reason: markup });
  const lines = [
    '1,"t":',
    ...turn('r1', 0, 1),
    '\0\0\0',
    ...odd,
    early,
    ...turn('r2', 5, 9),
    '{"v"',
  ];
  const { model, html, stderr } = await view(write('cut.ndjson', lines));
  expect(occupancy(model)).toEqual(['r1 0 1', 'r2 5 9']);
  expect(model.frames.name).toHaveLength(4);
  expect(html).not.toContain(markup);
  for (const text of [html, stderr])
    expect(text).toMatch(/3 damaged lines.*out of order by up to 60 min/s);
});

test.each<[string, (object | string)[], string[], number, RegExp]>([
  ['another kind of file', ['<html>', '<head>'], [], 3, /bad\.ndjson:1: .*--trace/],
  ['an empty export', [], [], 3, /bad\.ndjson.*--trace/],
  ['a time after the end', turn('r1', 0, 9), ['--at', '2h'], 2, /--at 2h .*\(9 s\)/],
  ['an unreadable time', turn('r1', 0, 9), ['--at', 'soon'], 2, /--at soon .*14:05/],
  ['a page in place of the trace', turn('r1', 0, 9), ['--out', './bad.ndjson'], 2, /--out/],
])('%s is refused', async (_, lines, options, code, message) => {
  expect(await run(write('bad.ndjson', lines), ...options)).toMatchObject({
    code,
    stderr: expect.stringMatching(message),
  });
});
