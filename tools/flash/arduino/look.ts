/** Asks the firmware of a board who it is, as Firmata does: its name, its version, and that of the protocol. */

import { setTimeout as sleep } from 'node:timers/promises';
import { FIRMATA, Frames } from '../../../hardware/link/frames.ts';
import { type Identity, readFirmware } from '../../../hardware/link/identity.ts';
import { type BoardPort, closePort, type OpenBoardPort, reopening } from './port.ts';

/** What StandardFirmata and Roost's firmware speak. */
const BAUD = 57_600;
const ASK_EVERY_MS = 250;
/** A board takes 2 s to start, and behind an old boot loader some more. */
const WITHIN_MS = 6000;

export interface Looked {
  /** Null: nothing there speaks Firmata. */
  readonly identity: Identity | null;
  /** Something was said that is no Firmata. */
  readonly noise: boolean;
}

/**
 * Rejects in plain words when the port cannot be opened. The board is reset by it.
 *
 * A port that hangs up while it is asked is opened again: an adapter that starts anew had not gone yet.
 */
export async function lookAt(
  path: string,
  openPort: OpenBoardPort,
  withinMs = WITHIN_MS,
): Promise<Looked> {
  const untilMs = performance.now() + withinMs;
  let port = await openPort(path, BAUD);
  for (;;) {
    const { hungUp, ...looked } = await listen(port, untilMs - performance.now());
    if (!hungUp || performance.now() + ASK_EVERY_MS >= untilMs) return looked;
    await sleep(ASK_EVERY_MS);
    port = await reopening(openPort)(path, BAUD);
  }
}

async function listen(
  port: BoardPort,
  withinMs: number,
): Promise<Looked & { readonly hungUp: boolean }> {
  let protocol: Identity['protocol'] | null = null;
  let hungUp = false;
  const answered = Promise.withResolvers<Identity | null>();
  const frames = new Frames((message) => {
    if (message[0] === FIRMATA.reportVersion) protocol = { major: message[1]!, minor: message[2]! };
    const firmware = readFirmware(message);
    if (firmware !== null && protocol !== null) answered.resolve({ ...firmware, protocol });
  });
  const hangUp = (): void => {
    hungUp = true;
    answered.resolve(null);
  };
  port.on('data', (bytes) => frames.take(bytes));
  port.on('error', hangUp);
  port.on('close', hangUp);
  const question = Buffer.from([
    ...[FIRMATA.reportVersion, FIRMATA.startSysex, FIRMATA.queryFirmware, FIRMATA.endSysex],
  ]);
  const asking = setInterval(() => port.write(question), ASK_EVERY_MS);
  const giveUp = setTimeout(() => answered.resolve(null), withinMs);
  const identity = await answered.promise;
  clearInterval(asking);
  clearTimeout(giveUp);
  const looked = { identity, noise: frames.garbageBytes > 0, hungUp };
  await closePort(port);
  return looked;
}
