import { describe, expect, test } from 'vitest';
import { createLog, journalText, writesToJournal } from '../../../firmware/platform/log.ts';

describe('stderr goes to the journal', () => {
  const stat = () => ({ dev: 9, ino: 4711 });
  test.each([
    ['it is the stream that systemd gave', '9:4711', stat, true],
    ['no stream was given', undefined, stat, false],
    ['stderr was led elsewhere since', '9:4712', stat, false],
    [
      'stderr is closed',
      '9:4711',
      () => {
        throw new Error('EBADF');
      },
      false,
    ],
  ])('%s', (_, stream, look, answer) => {
    expect(writesToJournal(stream, look)).toBe(answer);
  });
});

test('each line has the level', () => {
  expect(journalText('error', 'a fault\n  at here\n')).toBe('<3>a fault\n<3>  at here\n');
  expect(
    ['error', 'warn', 'info', 'debug', 'trace'].map((level) => journalText(level, 'x')).join(''),
  ).toBe('<3>x\n<4>x\n<6>x\n<7>x\n<7>x\n');
});

test('journal lines omit the time and unit, which the journal adds', () => {
  const lines: string[] = [];
  const log = createLog({ member: 'r1', journal: true, write: (line) => lines.push(line) });
  log.warn('the disk is full');
  log.error('cannot go on\nat here');
  expect(lines).toEqual(['<4>the disk is full\n', '<3>cannot go on\n<3>    at here\n']);
});
