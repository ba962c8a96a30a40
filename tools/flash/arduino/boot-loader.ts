/**
 * Reaches the boot loader of a board: it listens for about a second after a reset, so that the board is reset, and it
 * is called until it answers. The Uno's speaks at 115200 baud; those of old Nanos and their kin at 57600.
 */

import { chipOf } from './chips.ts';
import { type BoardPort, closePort, type OpenBoardPort } from './port.ts';
import { ProgrammerError } from './programmer-error.ts';
import { Talk } from './talk.ts';

export interface BootLoader {
  readonly talk: Talk;
  readonly baud: number;
  /** Name of the chip, such as `ATmega328P`. */
  readonly chip: string;
  /** Bytes of flash that it leaves to the firmware. */
  readonly room: number;
}

const KINDS = [
  { baud: 115_200, room: 0x7e00 },
  { baud: 57_600, room: 0x7800 },
] as const;
const ROUNDS = 2;

/** One that flashes its light first takes 300 ms until it listens, and it may be gone after a second. */
const CALL_MS = 150;
/** How many times longer each call is waited for than the first: the last ones are for boards that are slow. */
const CALLS = [1, 1, 1, 1, 1, 1, 1, 2, 4, 8];
/** An answer that came late to another question is no answer; then all is asked again. */
const TRIES = 3;

export interface Patience {
  /** For the first calls of a boot loader. */
  readonly callMs: number;
  /** For each answer, once it has been reached. */
  readonly answerMs: number;
}

/** Rejects with ProgrammerError when none answers, or the chip is another one; with plain words when the port fails. */
export async function reachBootLoader(
  path: string,
  openPort: OpenBoardPort,
  /** What to say of the board when it keeps silent. */
  silence: string,
  patience?: Patience,
): Promise<BootLoader> {
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { baud, room } of KINDS) {
      const talk = await call(await openPort(path, baud), patience);
      if (talk === null) continue;
      const chip = await identify(talk, path);
      return { talk, baud, chip, room };
    }
  }
  throw new ProgrammerError('unreachable', silence);
}

/** Null when nobody answers. */
async function call(port: BoardPort, patience?: Patience): Promise<Talk | null> {
  const talk = new Talk(port, patience?.answerMs);
  const callMs = patience?.callMs ?? CALL_MS;
  await port.reset();
  for (const times of CALLS) {
    if (talk.lost !== null) break;
    const answers = await talk.sync(times * callMs).then(
      () => true,
      () => false,
    );
    if (answers) return talk;
  }
  await closePort(port);
  return null;
}

async function identify(talk: Talk, path: string): Promise<string> {
  for (let tries = 0; tries < TRIES && talk.lost === null; tries += 1) {
    await talk.quiet();
    const signature = await talk.signature().catch(() => null);
    if (signature === null) continue;
    const { name, fits } = chipOf(signature);
    if (!fits) {
      await talk.close();
      throw new ProgrammerError(
        'refused',
        `the board at ${path} has ${name}, and this firmware is for the ATmega328P of an Uno or a Nano; nothing was ` +
          'written',
      );
    }
    const enters = await talk.enter().then(
      () => true,
      () => false,
    );
    if (enters) return name;
  }
  const why = talk.lost ?? 'no answer';
  await talk.close();
  throw new ProgrammerError(
    'unreachable',
    `the boot loader of the board at ${path} answered, and then no more (${why}); nothing was written: try again, with ` +
      'another cable if it happens again',
  );
}
