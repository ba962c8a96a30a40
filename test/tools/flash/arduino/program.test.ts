/** What is and is not written to an Arduino, and the errors. Each test has its own fake board and virtual time. */

import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FLASH_BYTES } from '../../../../hardware/board/intel-hex.ts';
import {
  type ExistingFirmware,
  type ProgramOptions,
  type ProgramResult,
  program,
  type Step,
} from '../../../../tools/flash/arduino/program.ts';
import { imageOf, PAGE_BYTES } from '../../../../tools/flash/arduino/stk500-client.ts';
import type { FlashError } from '../../../../tools/shell/flash-error.ts';
import { hexOf } from '../../../hardware/arduino/hex-of.ts';
import { FakeBoard, type FakeBoardOptions } from './fake-board.ts';

const EMPTY = new Uint8Array(FLASH_BYTES).fill(0xff);
const IMAGE = imageOf(hexOf(EMPTY.map((byte, at) => (at < 8 * PAGE_BYTES ? at % 251 : byte))));

// Vitest does not fake `node:timers/promises`, and its exports follow a spy only after a sync.
beforeEach(() => {
  vi.useFakeTimers().setTimerTickMode('nextTimerAsync');
  vi.spyOn(timers, 'setTimeout').mockImplementation(
    (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  );
  syncBuiltinESMExports();
});
afterEach(() => {
  vi.useRealTimers().restoreAllMocks();
  syncBuiltinESMExports();
});

/** A flash with these bytes in every page. */
const filled = (byte: number) => EMPTY.slice().fill(byte, 0, IMAGE.length);
const withImage = () => {
  const flash = EMPTY.slice();
  flash.set(IMAGE);
  return flash;
};
/** It runs Roost's firmware when that is in its flash, and what it ran before otherwise. */
const saysAfter = (before: string | null) => (flash: Uint8Array) =>
  Buffer.compare(flash.subarray(0, IMAGE.length), IMAGE) === 0 ? 'RoostFirmata' : before;

interface Run {
  readonly board: FakeBoard;
  readonly steps: Step[];
  readonly found: ExistingFirmware[];
  readonly done: Promise<ProgramResult>;
}

function run(fake: FakeBoardOptions, options: Partial<ProgramOptions> = {}): Run {
  const board = new FakeBoard({ says: saysAfter(null), ...fake });
  const steps: Step[] = [];
  const found: ExistingFirmware[] = [];
  const done = program({
    path: '/dev/ttyACM0',
    image: IMAGE,
    expected: 'RoostFirmata',
    dryRun: false,
    force: false,
    confirm: async () => false,
    openPort: board.open,
    timeouts: { lookMs: 1000, callMs: 20, answerMs: 1000 },
    onProgress: (step) => {
      if (steps.at(-1) !== step) steps.push(step);
    },
    onFound: (what) => found.push(what),
    ...options,
  });
  return { board, steps, found, done };
}

describe('a board with another Firmata', () => {
  it('is probed, written, verified and probed again', async () => {
    const { board, steps, found, done } = run({
      flash: filled(7),
      says: saysAfter('StandardFirmata.ino'),
    });
    expect(await done).toMatchObject({
      did: 'written',
      bootLoader: { baud: 115_200, chip: 'ATmega328P' },
      found: { identity: { name: 'StandardFirmata.ino', major: 1, minor: 0 }, empty: false },
      now: { name: 'RoostFirmata', protocol: { major: 2, minor: 6 } },
    });
    expect(steps).toEqual(['look', 'reach', 'compare', 'write', 'verify', 'ask']);
    expect(found).toHaveLength(1);
    expect(board.flash.subarray(0, IMAGE.length)).toEqual(IMAGE);
    expect(board.flash.subarray(IMAGE.length)).toEqual(EMPTY.subarray(IMAGE.length));
    expect(board.openings).toEqual([57_600, 115_200, 57_600]);
    expect(board.isOpen).toBe(false);
  });

  it.each([
    [1, [57_600, 57_600, 115_200, 57_600]],
    [3, [57_600, 115_200, 57_600, 57_600]],
  ])('is probed again if its port hangs up at opening %i', async (opening, openings) => {
    const { board, done } = run({
      flash: filled(7),
      says: saysAfter('StandardFirmata.ino'),
      hangsUpAtOpening: opening,
    });
    expect(await done).toMatchObject({ did: 'written', now: { name: 'RoostFirmata' } });
    expect(board.openings).toEqual(openings);
  });

  it('is not written in a dry run', async () => {
    const { board, done } = run(
      { flash: filled(7), says: saysAfter('StandardFirmata.ino') },
      { dryRun: true },
    );
    expect(await done).toMatchObject({ did: 'nothing', now: { name: 'StandardFirmata.ino' } });
    expect(board.flash).toEqual(filled(7));
    expect(board.isOpen).toBe(false);
  });
});

describe('a firmware that is already installed', () => {
  it('is not written again', async () => {
    const { board, done } = run({ flash: withImage() });
    expect(await done).toMatchObject({ did: 'same', now: { name: 'RoostFirmata' } });
    expect(board.pagesWritten).toBe(0);
  });

  it('is written again with force', async () => {
    const { board, done } = run({ flash: withImage() }, { force: true });
    expect(await done).toMatchObject({ did: 'written' });
    expect(board.pagesWritten).toBe(IMAGE.length / PAGE_BYTES);
  });
});

describe('a board without Firmata', () => {
  it('is written without confirmation if it is empty', async () => {
    const { found, done } = run({});
    expect(await done).toMatchObject({ did: 'written', found: { identity: null, empty: true } });
    expect(found).toMatchObject([{ identity: null, empty: true }]);
  });

  it('keeps its firmware without confirmation', async () => {
    const { board, done } = run({ flash: filled(7) });
    await expect(done).rejects.toMatchObject({
      kind: 'refused',
    } satisfies Partial<FlashError>);
    await expect(done).rejects.toThrowErrorMatchingInlineSnapshot(
      `[FlashError: the board at /dev/ttyACM0 contains unknown firmware, which may be a sketch that you want to keep; nothing was written. Use --force to overwrite it]`,
    );
    expect(board.flash).toEqual(filled(7));
    expect(board.isOpen).toBe(false);
  });

  it('is written after confirmation, and its port is closed during the question', async () => {
    let board: FakeBoard | null = null;
    const { done, board: own } = run(
      { flash: filled(7) },
      {
        confirm: async () => {
          expect(board?.isOpen).toBe(false);
          return true;
        },
      },
    );
    board = own;
    expect(await done).toMatchObject({ did: 'written', found: { empty: false } });
    expect(own.openings).toEqual([57_600, 115_200, 115_200, 57_600]);
  });

  it('is written with force, without a question', async () => {
    const confirm = async () => {
      throw new Error('asked');
    };
    const { done } = run({ flash: filled(7) }, { force: true, confirm });
    expect(await done).toMatchObject({ did: 'written' });
  });

  it('accepts another firmware without Firmata', async () => {
    const { done } = run({ says: () => null }, { expected: null });
    expect(await done).toMatchObject({ did: 'written', now: null });
  });
});

it('an old boot loader is found at 57600 baud', async () => {
  const { board, done } = run({ baud: 57_600 });
  expect(await done).toMatchObject({ did: 'written', bootLoader: { baud: 57_600 } });
  expect(board.openings).toEqual([57_600, 115_200, 57_600, 57_600]);
});

it('late answers are not mistaken for answers to later commands', async () => {
  const { done } = run({ lateAnswers: 3 });
  expect(await done).toMatchObject({ did: 'written' });
});

describe('errors', () => {
  const failing = async (
    fake: FakeBoardOptions,
    kind: 'refused' | 'unreachable',
    options: Partial<ProgramOptions> = {},
  ): Promise<{ board: FakeBoard; message: string }> => {
    const { board, done } = run(fake, options);
    await expect(done).rejects.toMatchObject({
      name: 'FlashError',
      kind,
    } satisfies Partial<FlashError>);
    expect(board.isOpen).toBe(false);
    return { board, message: await done.then(String, (error: Error) => error.message) };
  };

  it.for<[string, FakeBoardOptions]>([
    ['neither a firmware nor a boot loader responds', { baud: null, says: () => null }],
    ['only the firmware responds', { baud: null, says: () => 'StandardFirmata.ino' }],
    ['the board stops responding during the write', { diesAtPage: 5 }],
    ['the cable is unplugged during the write', { unpluggedAtPage: 5 }],
    ['a byte fails verification', { badByte: 130 }],
    ['the new firmware reports another name', { says: () => 'StandardFirmata.ino' }],
    ['the new firmware does not respond', { says: () => null }],
  ])('%s', async ([, fake]) => {
    const { message } = await failing(fake, 'unreachable');
    expect(message).toMatchSnapshot();
  });

  it.for([{ signature: [0x1e, 0x94, 0x06] }, { signature: [1, 2, 3] }])(
    'an unsupported chip is refused: $signature',
    async ({ signature }) => {
      const fake = { signature, flash: filled(7) };
      const { board, message } = await failing(fake, 'refused', { force: true });
      expect(message).toMatchSnapshot();
      expect(board.flash).toEqual(filled(7));
    },
  );

  it.each([1, 5])(
    'after an interruption at page %i, the same command needs no force',
    async (pages) => {
      const fake = { diesAtPage: pages, flash: filled(7) };
      const { board, message } = await failing(fake, 'unreachable', { force: true });
      expect(message).toContain(`${pages * PAGE_BYTES}`);
      const again = run({ flash: board.flash });
      expect(await again.done).toMatchObject({ did: 'written' });
    },
  );

  it('a firmware that overlaps the boot loader is refused', async () => {
    const image = imageOf(hexOf(EMPTY.slice().fill(1, 0, 0x7900)));
    const { board, message } = await failing({ baud: 57_600 }, 'refused', { image });
    expect(message).toMatchInlineSnapshot(
      `"the firmware is too large: 30976 bytes, but the board at /dev/ttyACM0 has room for 30720; nothing was written"`,
    );
    expect(board.pagesWritten).toBe(0);
  });

  it('an error from opening the port is passed on', async () => {
    const openPort = async () => {
      throw new Error('there is no port /dev/ttyACM0');
    };
    await expect(run({}, { openPort }).done).rejects.toThrow('there is no port /dev/ttyACM0');
  });
});

describe('an image', () => {
  it('has whole pages, up to the last programmed byte', () => {
    const flash = EMPTY.slice();
    flash[PAGE_BYTES] = 1;
    expect(imageOf(hexOf(flash))).toHaveLength(2 * PAGE_BYTES);
    flash[PAGE_BYTES] = 0xff;
    flash[PAGE_BYTES - 1] = 1;
    expect(imageOf(hexOf(flash))).toHaveLength(PAGE_BYTES);
  });

  it('must not be empty', () => {
    expect(() => imageOf(':00000001FF')).toThrowErrorMatchingInlineSnapshot(
      `[Error: the firmware is empty]`,
    );
  });
});
