import { describe, expect, test } from 'vitest';
import type { ContactBoard, Level } from '../../../hardware/board/board.ts';
import { Debounce, openContact } from '../../../hardware/drivers/contact.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeIo } from '../fake-io.ts';

const BOARD: ContactBoard = { pin: 'D2', closed: 'low', pullUp: true, debounceMs: 20 };

const open = (board: ContactBoard = BOARD, prepare: (io: FakeIo) => void = () => {}) => {
  const time = new FakeClock();
  const io = new FakeIo();
  prepare(io);
  const changes: (boolean | null)[] = [];
  const contact = openContact({ io }, board, { clock: time, makeTimer: time.makeTimer }, () =>
    changes.push(contact.closed),
  );
  return { time, io, contact, changes };
};

describe('polarity and pull-up', () => {
  test.each<[closed: Level, pullUp: boolean, driven: Level | null, is: boolean]>([
    ['low', true, null, false],
    ['low', true, 'low', true],
    ['low', false, 'high', false],
    ['high', false, null, false],
    ['high', false, 'high', true],
    ['high', true, 'low', false],
    ['high', true, null, true],
  ])('closed %s, pull-up %s, driven %s: %s', async (closed, pullUp, driven, is) => {
    const { time, io, contact } = open({ ...BOARD, closed, pullUp });
    io.drive(2, driven);
    await time.pass(30);
    expect(contact.closed).toBe(is);
    expect(contact.steady).toBe(is);
  });

  test('a board without a pull-up mode gets the pull-up through a digital write', async () => {
    const { time, io, contact } = open(BOARD, (fake) => {
      fake.pins[2]!.supportedModes = [0, 1];
    });
    expect(io.pins[2]!.mode).toBe(io.MODES.INPUT);
    await time.pass(30);
    expect(contact.closed).toBe(false);
  });

  test('A1 is a digital pin too', async () => {
    const { time, io, contact } = open({ ...BOARD, pin: 'A1' });
    io.drive(15, 'low');
    await time.pass(30);
    expect(contact.closed).toBe(true);
  });
});

test('the contact state is unknown until the board reports it', async () => {
  const { time, contact } = open();
  expect(contact.closed).toBeNull();
  await time.flush();
  expect(contact.closed).toBe(false);
});

test('bounces are counted, and affect steady but not closed', async () => {
  const { time, io, contact } = open();
  await time.pass(100);
  for (let i = 0; i < 4; i++) {
    io.drive(2, 'low');
    await time.pass(2);
    io.drive(2, null);
    await time.pass(2);
  }
  expect(contact.closed).toBe(false);
  expect(contact.openings).toBe(4);
  io.drive(2, 'low');
  await time.pass(19);
  expect(contact.closed).toBe(false);
  await time.pass(1);
  expect(contact.closed).toBe(true);
  io.drive(2, null);
  expect(contact.steady).toBe(false);
  expect(contact.closed).toBe(true);
});

test('each edge and the end of each debounce period are reported', async () => {
  const { time, io, changes } = open();
  await time.pass(100);
  changes.length = 0;
  io.drive(2, 'low');
  expect(changes).toEqual([false]);
  await time.pass(100);
  expect(changes).toEqual([false, true]);
  io.drive(2, 'low');
  expect(changes).toHaveLength(2);
});

test('a contact ignores input after close(), and leaks nothing', async () => {
  const { time, io, contact, changes } = open();
  await time.pass(100);
  io.drive(2, 'low');
  const reported = changes.length;
  contact.close();
  io.drive(2, null);
  await time.pass(100);
  expect(changes).toHaveLength(reported);
  expect(time.pending).toBe(0);
  expect(io.listenerCount('digital-read-2')).toBe(0);
});

test('the state is unknown until the first reading, which applies immediately', () => {
  const debounce = new Debounce(20);
  expect(debounce.closed(0)).toBeNull();
  expect(debounce.steady(0)).toBe(false);
  expect(debounce.nextMs(0)).toBeNull();
  expect(debounce.read(true, 5)).toBe(true);
  expect(debounce.closed(5)).toBe(true);
});

test('closed changes after the debounce time, and steady clears at the first edge', () => {
  const debounce = new Debounce(20);
  debounce.read(true, 0);
  expect(debounce.steady(19)).toBe(false);
  expect(debounce.steady(20)).toBe(true);
  expect(debounce.read(false, 100)).toBe(true);
  expect(debounce.steady(100)).toBe(false);
  expect(debounce.closed(119)).toBe(true);
  expect(debounce.closed(120)).toBe(false);
});

test('a short bounce never changes closed, and restarts the debounce time for steady', () => {
  const debounce = new Debounce(20);
  debounce.read(true, 0);
  debounce.read(false, 100);
  debounce.read(true, 110);
  expect(debounce.closed(111)).toBe(true);
  expect(debounce.steady(129)).toBe(false);
  expect(debounce.steady(130)).toBe(true);
  expect(debounce.closed(130)).toBe(true);
});

test('a change that outlasted the debounce time counts even if it was not polled', () => {
  const debounce = new Debounce(20);
  debounce.read(true, 0);
  debounce.read(false, 100);
  debounce.read(true, 125);
  expect(debounce.closed(126)).toBe(false);
  expect(debounce.closed(145)).toBe(true);
});

test('a repeated reading does not count as a change', () => {
  const debounce = new Debounce(20);
  debounce.read(true, 0);
  expect(debounce.read(true, 10)).toBe(false);
  expect(debounce.steady(20)).toBe(true);
});

test('the debouncer reports when to check it next', () => {
  const debounce = new Debounce(20);
  debounce.read(false, 100);
  expect(debounce.nextMs(100)).toBe(120);
  expect(debounce.nextMs(120)).toBeNull();
});
