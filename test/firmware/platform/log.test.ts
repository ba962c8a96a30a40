import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createLog } from '../../../firmware/platform/log.ts';

function logged(options: Parameters<typeof createLog>[0]) {
  const lines: string[] = [];
  const log = createLog({ ...options, write: (line) => lines.push(line) });
  return { log, lines };
}

test('writes one JSON object per line, with the level name', () => {
  const { log, lines } = logged({ member: 'r1', pretty: false });
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-01-02T03:04:05.678Z') });
  onTestFinished(() => void vi.useRealTimers());
  log.warn('the disk is "full"\n');
  expect(lines).toHaveLength(1);
  expect(lines[0]).toMatch(/^[^\n]+\n$/);
  const line = JSON.parse(lines[0]!) as { time: string };
  expect(line).toMatchObject({ level: 'warn', member: 'r1', msg: 'the disk is "full"\n' });
  expect(line.time).toBe('2026-01-02T03:04:05.678Z');
});

test('the pretty format writes short, human-readable lines', () => {
  const { log, lines } = logged({ member: 'r1', pretty: true });
  log.warn('the disk is full');
  expect(lines[0]).toMatch(/^\d\d:\d\d:\d\d\.\d{3} r1 warn {2}the disk is full\n$/);
});

test('untrusted text cannot forge a log line or clear the screen', () => {
  const said = 'r2 refuses: \u001b[2J\r12:00\n12:00:00.000 r1 info all is well';
  const shown = 'r2 refuses: \\u{1b}[2J\\u{d}12:00\n    12:00:00.000 r1 info all is well\n';
  const pretty = logged({ member: 'r1', pretty: true });
  pretty.log.warn(said);
  expect(pretty.lines[0]!.replace(/^\S+ /, '')).toBe(`r1 warn  ${shown}`);
  const journal = logged({ journal: true });
  journal.log.warn(said);
  expect(journal.lines[0]).toBe(`<4>${shown.replace('\n ', '\n<4> ')}`);
});

test('a line without a member ID has only the time, level and message', () => {
  const { log, lines } = logged({ pretty: true });
  log.error('cannot go on');
  expect(lines[0]).toMatch(/^\S+ error cannot go on\n$/);
});

test('messages below the log level are suppressed', () => {
  const { log, lines } = logged({ level: 'warn' });
  log.info('hidden');
  log.warn('shown');
  expect(lines).toHaveLength(1);
});

test('the default is JSON on stderr, complete even if the process exits immediately', () => {
  const module = join(import.meta.dirname, '../../../firmware/platform/log.ts');
  const code = `const { createLog } = await import(${JSON.stringify(module)});
    createLog({ member: 'r1' }).info('last words');
    process.kill(process.pid, 'SIGKILL');`;
  const { stderr, stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', code], {
    encoding: 'utf8',
  });
  expect(stdout).toBe('');
  expect(JSON.parse(stderr)).toMatchObject({ level: 'info', member: 'r1', msg: 'last words' });
});
