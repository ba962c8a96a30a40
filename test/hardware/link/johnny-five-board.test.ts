import five, { type Board } from 'johnny-five';
import { expect, onTestFinished, test, vi } from 'vitest';
import { disposeBoard, makeBoard } from '../../../hardware/link/johnny-five-board.ts';
import { FakeClock } from '../../support/clock.ts';
import { countTimers } from '../../support/timers.ts';
import { FakeIo } from '../fake-io.ts';

const cache = () => (five.Board as unknown as { cache: Board[] }).cache;

const open = async () => {
  const io = new FakeIo();
  let ready = 0;
  const board = makeBoard(
    io,
    () => {
      ready += 1;
    },
    (text) => expect.fail(text),
  );
  expect(ready).toBe(0);
  await new FakeClock().flush();
  expect(ready).toBe(1);
  return { io, board };
};

test('with two boards in one process, each component writes to its own board', async () => {
  const [first, second] = [await open(), await open()];
  new five.Relay({ board: second.board, pin: 8 }).close();
  expect(first.io.level(8)).toBeNull();
  expect(second.io.level(8)).toBe('high');
  disposeBoard(first.board);
  disposeBoard(second.board);
});

test('a board prints nothing, handles no signals, and leaves no timer', async () => {
  const log = vi.spyOn(console, 'log');
  onTestFinished(() => log.mockRestore());
  const signals = process.listenerCount('SIGINT');
  const timers = countTimers();
  const { board } = await open();
  expect(process.listenerCount('SIGINT')).toBe(signals);
  expect(log).not.toHaveBeenCalled();
  expect(timers()).toBe(0);
  disposeBoard(board);
});

test('johnny-five keeps no reference to a discarded board, and writes to it are ignored', async () => {
  const { io, board } = await open();
  const relay = new five.Relay({ board, pin: 8 }) as five.Relay & { io: unknown; board: unknown };
  const motor = new five.Motor({ board, pins: { pwm: 5, dir: 4 } });
  const held = cache().length;
  disposeBoard(board);
  // Who is told of the loss may still switch off.
  relay.open();
  expect(io.writes.at(-1)).toEqual({ pin: 8, value: 0 });
  await new FakeClock().flush();
  expect(cache()).toHaveLength(held - 1);
  expect(relay.io).not.toBe(io);
  expect(relay.board).not.toBe(board);
  const writes = io.writes.length;
  relay.close();
  motor.forward(255);
  motor.stop();
  expect(io.writes).toHaveLength(writes);
});
