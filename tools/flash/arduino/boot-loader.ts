/**
 * Connects to a board's boot loader, which listens for about a second after a reset: resets the
 * board and sends sync requests until one is answered. The Uno's boot loader uses 115200 baud;
 * those of old Nanos and their clones use 57600.
 */

import { FlashError } from '../../shell/flash-error.ts';
import { type BoardPort, closePort, type OpenBoardPort } from './port.ts';
import { Stk500Client } from './stk500-client.ts';

export interface BootLoader {
  readonly client: Stk500Client;
  readonly baud: number;
  /** Name of the chip, such as `ATmega328P`. */
  readonly chip: string;
  /** Bytes of flash available to the firmware. */
  readonly room: number;
}

const KINDS = [
  { baud: 115_200, room: 0x7e00 },
  { baud: 57_600, room: 0x7800 },
] as const;
const ROUNDS = 2;

/** A boot loader that blinks first starts listening after 300 ms, and may exit after 1 s. */
const CALL_MS = 150;
/** Timeout multipliers for successive sync requests. The last ones are for slow boards. */
const CALLS = [1, 1, 1, 1, 1, 1, 1, 2, 4, 8];
/** A late answer to an earlier request spoils an exchange, so identification is retried. */
const TRIES = 3;

export interface BootLoaderTimeouts {
  /** Timeout of the first sync requests. */
  readonly callMs: number;
  /** Timeout of each command once connected. */
  readonly answerMs: number;
}

/**
 * Rejects with FlashError if no boot loader answers or the chip is unsupported, and with a
 * user-readable error if the port fails.
 */
export async function connectBootLoader(
  path: string,
  openPort: OpenBoardPort,
  /** The error message for a board that does not answer. */
  silence: string,
  timeouts?: BootLoaderTimeouts,
): Promise<BootLoader> {
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { baud, room } of KINDS) {
      const client = await call(await openPort(path, baud), timeouts);
      if (client === null) continue;
      const chip = await identify(client, path);
      return { client, baud, chip, room };
    }
  }
  throw new FlashError('unreachable', silence);
}

/** Resets the board and tries to sync. Returns null if no boot loader answers. */
async function call(port: BoardPort, timeouts?: BootLoaderTimeouts): Promise<Stk500Client | null> {
  const client = new Stk500Client(port, timeouts?.answerMs);
  const callMs = timeouts?.callMs ?? CALL_MS;
  await port.reset();
  for (const times of CALLS) {
    if (client.lost !== null) break;
    if (await client.sync(times * callMs)) return client;
  }
  await closePort(port);
  return null;
}

async function identify(client: Stk500Client, path: string): Promise<string> {
  for (let tries = 0; tries < TRIES && client.lost === null; tries += 1) {
    await client.drain();
    const signature = await client.signature().catch(() => null);
    if (signature === null) continue;
    const hex = Buffer.from(signature).toString('hex');
    const name = FITTING_CHIPS[hex];
    if (name === undefined) {
      await client.close();
      const shown = `signature ${hex.replace(/..(?=.)/g, '$& ')}`;
      const chip =
        hex in OTHER_CHIPS ? `an ${OTHER_CHIPS[hex]} (${shown})` : `a chip with the ${shown}`;
      throw new FlashError(
        'refused',
        `the board at ${path} has ${chip}, but this firmware requires the ATmega328P of an Uno or Nano; nothing was written`,
      );
    }
    if (await client.enter()) return name;
  }
  const why = client.lost ?? 'timed out';
  await client.close();
  throw new FlashError(
    'unreachable',
    `the boot loader at ${path} stopped responding (${why}); nothing was written. Try again, and ` +
      'replace the USB cable if the error persists',
  );
}

/** By signature (data sheets, "Signature Bytes"): the chips that run ATmega328P firmware. */
const FITTING_CHIPS: Readonly<Record<string, string>> = {
  '1e950f': 'ATmega328P',
  '1e9514': 'ATmega328',
  '1e9516': 'ATmega328PB',
};
/** The other chips on boards that use STK500. */
const OTHER_CHIPS: Readonly<Record<string, string>> = {
  '1e9307': 'ATmega8',
  '1e930a': 'ATmega88',
  '1e930f': 'ATmega88P',
  '1e9406': 'ATmega168',
  '1e940b': 'ATmega168P',
  '1e9587': 'ATmega32U4',
  '1e9609': 'ATmega644',
  '1e9703': 'ATmega1280',
  '1e9705': 'ATmega1284P',
  '1e9801': 'ATmega2560',
};
