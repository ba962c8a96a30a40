import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changedLines, describeDifference } from '../../../../tools/flash/base/difference.ts';
import { localSettings, SETTINGS } from '../../../../tools/flash/base/versions.ts';
import { etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { programList } from '../../../../tools/flash/program/program-files.ts';
import { KEY, PASSWORD, useFarm } from '../program/farm.ts';

const { put, withBoard } = useFarm();

type Files = Record<string, string>;

const etcOf = () => etcFilesOf({ config: withBoard('socket: s, files: [.]'), set: [], id: 'r1' });

function difference(there: Files, here: Files, parts = ['program.list']): Promise<string[]> {
  put(here);
  const files = Object.entries(there).map(([path, text]) => ({
    path,
    content: Buffer.from(text),
    isExecutable: false,
  }));
  const onBoard: Files = { ...there, 'program.list': programList(files).toString() };
  const read = async (path: string, maxBytes: number) => onBoard[path]?.slice(0, maxBytes) ?? null;
  return describeDifference(etcOf(), parts, { read, settings: null });
}

test('the difference names each file, and shows the changed lines with their numbers', async () => {
  const lines = await difference(
    {
      'compass.py': 'try: a()\nexcept:\n  pass\nB = 1\n',
      fix: '',
      map: '\0a',
      same: '',
      text: 'a\r\n',
    },
    {
      'compass.py': 'try: a()\nexcept:\n  pass\nB = 2\nC = 3\n',
      map: '\0b',
      new: '',
      same: '',
      text: 'a\n',
    },
  );
  expect(lines).toEqual([
    'compass.py:',
    '  - 4: B = 1',
    '  + 4: B = 2',
    '  + 5: C = 3',
    'fix: only on the board',
    'map: differs (binary or large)',
    'new: only in this folder',
    'text: other line endings or permissions',
  ]);
});

test('the difference is bounded, and has no control characters', async () => {
  const files = (mark: string): Files =>
    Object.fromEntries(
      Array.from({ length: 25 }, (_, at) => [
        `f${at}`,
        `\x1b[2J\u202e\x9b${`${mark} `.repeat(500)}\n`.repeat(100),
      ]),
    );
  const lines = await difference(files('a'), files('b'));
  expect([lines.length, lines[13], lines.at(-1)]).toEqual([
    141,
    '  and 188 more lines',
    'and 15 more files',
  ]);
  for (const line of lines) expect(line).toMatch(/^[ -~]{1,203}$/);
});

test.each<[string, string, string?]>([
  ['drive.py', 'PASSWORD = "apples"'],
  ['drive.py', 'API_KEY = "apples"'],
  ['drive.py', 'KEY = b"apples"'],
  ['drive.py', 'camera.login("admin", "apples")'],
  ['drive.py', 'post("https://example.com/apples")'],
  ['drive.py', 'CAMERA = "rtsp://admin:apples@camera/1"'],
  ['drive.py', 'run([\n"--token",\n"apples"])', 'run([\n"--token",\n"pears"])'],
  ['config.yaml', 'password: >\n  apples', 'password: >\n  pears'],
  ['wifi.txt', 'apples'],
  ['crew', `apples 5f2b9c0e7a41d8366be0f19c24a7d5830c9e6b1f4a72d0e8`],
  ['drive.py', `apples = "${PASSWORD}"`],
  ['drive.py', `apples = "${KEY.trim()}"`],
])('a secret in %s is not printed (case %#)', async (path, there, here = 'pears') => {
  const text = (await difference({ [path]: there }, { [path]: here })).join('\n');
  expect(text).toContain(path);
  expect(text).not.toContain('apples');
});

test("a swarm file's lines are shown without passwords and notification URLs", async () => {
  const own = readFileSync(etcOf().zones[0]!.file, 'utf8');
  const there = `${own.replace('//hub', '//farm:apples@hub')}notify: [{ url: "https://ntfy.sh/apples" }]\ntiming: wifi\n`;
  const text = (await difference({ 'swarm.yaml': there }, {}, ['swarm.yaml'])).join('\n');
  expect(text).toMatch(/- 3: radio.*@hub.*notify.*timing: wifi/s);
  expect(text).not.toContain('apples');
});

test('settings from MQTT are compared with those of the swarm file', async () => {
  const etc = etcOf();
  const own = localSettings(etc);
  const settings = { ...own, levels: { ...own.levels, chargeTo: 77 } };
  const lines = await describeDifference(etc, [SETTINGS], { read: async () => null, settings });
  expect(lines.slice(1).join('\n')).toMatch(/^ {2}- .*"chargeTo": 77,\n {2}\+ .*"chargeTo": \d+,$/);
});

const text = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 8 });

function commonLength(from: readonly string[], to: readonly string[]): number {
  if (from.length === 0 || to.length === 0) return 0;
  if (from[0] === to[0]) return 1 + commonLength(from.slice(1), to.slice(1));
  return Math.max(commonLength(from.slice(1), to), commonLength(from, to.slice(1)));
}

test('the unchanged lines are a longest common subsequence', async () => {
  const property = fc.property(text, text, (from, to) => {
    const changed = changedLines(from, to);
    const kept = (lines: string[], side: string): string[] =>
      lines.filter((_, at) => !changed.some(({ sign, index }) => sign === side && index === at));
    expect(kept(from, '-')).toEqual(kept(to, '+'));
    expect(kept(from, '-')).toHaveLength(commonLength(from, to));
  });
  await fc.assert(property, { numRuns: 500 });
});

test('long texts are compared only at their ends', () => {
  const lines = (mark: string): string[] =>
    Array.from({ length: 50_000 }, (_, at) => (at === 1 || at === 40_000 ? mark : `${at}`));
  const changed = changedLines(lines('a'), lines('b'));
  expect([changed.length, changed[0], changed.at(-1)]).toEqual([
    80_000,
    { sign: '-', index: 1 },
    { sign: '+', index: 40_000 },
  ]);
});
