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
    const { name, fits } = chipOf(signature);
    if (!fits) {
      await client.close();
      throw new FlashError(
        'refused',
        `the board at ${path} has ${name}, but this firmware requires the ATmega328P of an Uno or Nano; nothing was written`,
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

/** Signatures of the chips on boards that use STK500 (data sheets, "Signature Bytes"). */
const CHIPS: Readonly<Record<string, { readonly name: string; readonly fits: boolean }>> = {
  '1e950f': { name: 'ATmega328P', fits: true },
  '1e9514': { name: 'ATmega328', fits: true },
  '1e9516': { name: 'ATmega328PB', fits: true },
  '1e9307': { name: 'an ATmega8', fits: false },
  '1e930a': { name: 'an ATmega88', fits: false },
  '1e930f': { name: 'an ATmega88P', fits: false },
  '1e9406': { name: 'an ATmega168', fits: false },
  '1e940b': { name: 'an ATmega168P', fits: false },
  '1e9587': { name: 'an ATmega32U4', fits: false },
  '1e9609': { name: 'an ATmega644', fits: false },
  '1e9703': { name: 'an ATmega1280', fits: false },
  '1e9705': { name: 'an ATmega1284P', fits: false },
  '1e9801': { name: 'an ATmega2560', fits: false },
};

/** `name` is worded for use in a sentence. `fits` is true if the chip runs ATmega328P firmware. */
function chipOf(signature: Uint8Array): { readonly name: string; readonly fits: boolean } {
  const hex = Buffer.from(signature).toString('hex');
  const known = CHIPS[hex];
  const spaced = hex.replace(/..(?=.)/g, '$& ');
  if (known === undefined) return { name: `a chip with the signature ${spaced}`, fits: false };
  return known.fits ? known : { ...known, name: `${known.name} (signature ${spaced})` };
}
