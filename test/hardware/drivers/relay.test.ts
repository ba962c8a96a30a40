import { describe, expect, test } from 'vitest';
import type { RelayBoard } from '../../../hardware/board/board.ts';
import { Relay } from '../../../hardware/drivers/relay.ts';
import { disposeBoard, makeBoard } from '../../../hardware/link/johnny-five-board.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeIo } from '../fake-io.ts';

const BOARD: RelayBoard = {
  pin: 'D8',
  closed: 'high',
  feedback: { pin: 'D9', closed: 'low', pullUp: true, debounceMs: 10 },
  settleMs: 50,
};

const open = async (board: RelayBoard = BOARD, io = new FakeIo()) => {
  const time = new FakeClock();
  const live = makeBoard(
    io,
    () => {},
    (text) => expect.fail(text),
  );
  await time.flush();
  let changes = 0;
  const relay = new Relay(
    { board: live, io },
    board,
    { clock: time, makeTimer: time.makeTimer },
    () => {
      changes += 1;
    },
  );
  const end = () => {
    relay.end();
    disposeBoard(live);
  };
  return { time, io, relay, end, changes: () => changes };
};

test('the relay opens immediately at startup, without closing briefly', async () => {
  const { io, relay } = await open();
  expect(io.level(8)).toBe('low');
  expect(io.writes.filter(({ pin }) => pin === 8).every(({ value }) => value === 0)).toBe(true);
  expect(relay.commandedClosed).toBe(false);
});

test('an active-low relay idles high, and is never driven low during startup', async () => {
  const { io, relay, time } = await open({ ...BOARD, closed: 'low', feedback: null });
  expect(io.level(8)).toBe('high');
  expect(io.writes.filter(({ pin, value }) => pin === 8 && value === 0)).toEqual([]);
  await time.pass(100);
  relay.close();
  expect(io.level(8)).toBe('low');
  relay.end();
  expect(io.level(8)).toBe('high');
});

test('the relay closes only after it was seen open and its settling time has passed', async () => {
  const { io, relay, time } = await open();
  relay.close();
  expect(io.level(8)).toBe('low');
  await time.pass(49);
  expect(relay.mayClose).toBe(false);
  await time.pass(1);
  expect(relay.mayClose).toBe(true);
  relay.close();
  expect(io.level(8)).toBe('high');
  expect(relay.commandedClosed).toBe(true);
});

test('without feedback, the relay may close once its settling time has passed', async () => {
  const { io, relay, time } = await open({ ...BOARD, feedback: null });
  await time.pass(50);
  relay.close();
  expect(io.level(8)).toBe('high');
  await time.pass(10_000);
  expect(relay.fault).toBeNull();
  expect(relay.feedback).toBeNull();
});

describe('feedback', () => {
  const closed = async () => {
    const stage = await open();
    await stage.time.pass(100);
    stage.relay.close();
    return stage;
  };

  test('causes no fault while it matches the relay', async () => {
    const { io, relay, time } = await closed();
    await time.pass(8);
    io.drive(9, 'low');
    await time.pass(100);
    expect(relay.feedback).toBe(true);
    expect(relay.fault).toBeNull();
    relay.open();
    await time.pass(8);
    io.drive(9, null);
    await time.pass(100);
    expect(relay.fault).toBeNull();
  });

  test('that stays open is reported as a fault after the timeout', async () => {
    const { relay, time, changes } = await closed();
    await time.pass(49);
    expect(relay.fault).toBeNull();
    const before = changes();
    await time.pass(1);
    expect(relay.fault).toBe('silent');
    expect(changes()).toBeGreaterThan(before);
  });

  test('that stays closed means welded after the timeout, and blocks further closing', async () => {
    const { io, relay, time } = await closed();
    io.drive(9, 'low');
    await time.pass(100);
    relay.open();
    await time.pass(49);
    expect(relay.fault).toBeNull();
    await time.pass(1);
    expect(relay.fault).toBe('welded');
    expect(relay.mayClose).toBe(false);
    relay.close();
    expect(io.level(8)).toBe('low');
  });

  test('repeated open commands do not delay the detection of a welded relay', async () => {
    const { io, relay, time } = await closed();
    io.drive(9, 'low');
    await time.pass(100);
    for (let i = 0; i < 6; i++) {
      relay.open();
      await time.pass(10);
    }
    expect(relay.fault).toBe('welded');
  });

  test('that is closed from the start means a welded relay', async () => {
    const io = new FakeIo();
    io.drive(9, 'low');
    const { relay, time } = await open(BOARD, io);
    await time.pass(100);
    expect(relay.fault).toBe('welded');
  });
});

test('shutdown leaves the relay open, and leaks nothing', async () => {
  const { io, relay, time, end } = await open();
  await time.pass(100);
  relay.close();
  end();
  expect(io.level(8)).toBe('low');
  expect(time.pending).toBe(0);
});

describe('a board on a slow connection', () => {
  /** Answers a question about a pin only when it is told to. */
  class SlowIo extends FakeIo {
    readonly questions: (() => void)[] = [];

    queryPinState(_pin: number, callback: () => void): void {
      this.questions.push(callback);
    }

    answer(): void {
      this.questions.shift()!();
    }
  }

  /** Open, seen to be, and then closed. */
  const closed = async () => {
    const io = new SlowIo();
    const stage = { ...(await open(BOARD, io)), io };
    stage.io.answer();
    await stage.time.pass(50);
    stage.io.answer();
    stage.relay.close();
    return stage;
  };

  test('has a relay fault only after it has confirmed the command and answered again', async () => {
    const { io, relay, time } = await closed();
    await time.pass(900);
    expect(relay.fault).toBeNull();
    io.answer();
    await time.pass(900);
    expect(relay.fault).toBeNull();
    io.answer();
    expect(relay.fault).toBe('silent');
  });

  test('has no fault if it reports matching feedback before it answers', async () => {
    const { io, relay, time } = await closed();
    await time.pass(900);
    io.answer();
    await time.pass(60);
    io.drive(9, 'low');
    await time.pass(10);
    io.answer();
    expect(relay.fault).toBeNull();
    expect(relay.feedback).toBe(true);
  });

  test('is asked again when an answer was lost', async () => {
    const { io, relay, time } = await closed();
    io.questions.length = 0;
    await time.pass(1000);
    expect(io.questions).toHaveLength(1);
    io.answer();
    await time.pass(50);
    io.answer();
    expect(relay.fault).toBe('silent');
  });

  test('answers to an earlier command are ignored', async () => {
    const { io, relay, time } = await closed();
    relay.open();
    io.answer();
    await time.pass(500);
    expect(relay.mayClose).toBe(false);
    io.answer();
    await time.pass(50);
    io.answer();
    expect(relay.mayClose).toBe(true);
  });
});
