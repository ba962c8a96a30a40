/** Probes a board over Firmata for its firmware's name and version, and the protocol version. */

import { setTimeout as sleep } from 'node:timers/promises';
import { FIRMATA, Frames } from '../../../hardware/link/frames.ts';
import { type Identity, readFirmware } from '../../../hardware/link/identity.ts';
import { type BoardPort, closePort, type OpenBoardPort, reopening } from './port.ts';

/** The baud rate of StandardFirmata and of Roost's firmware. */
const BAUD = 57_600;
const ASK_EVERY_MS = 250;
/** A board takes 2 s to boot, or longer with an old boot loader. */
const WITHIN_MS = 6000;

export interface ProbeResult {
  /** Null if the board does not speak Firmata. */
  readonly identity: Identity | null;
  /** True if the board sent bytes that are not Firmata. */
  readonly noise: boolean;
}

/**
 * Opens the port, which resets the board. Rejects with a user-readable error if that fails.
 *
 * A port that hangs up during the probe is reopened: it was opened just before its USB adapter
 * re-enumerated.
 */
export async function probeFirmware(
  path: string,
  openPort: OpenBoardPort,
  withinMs = WITHIN_MS,
): Promise<ProbeResult> {
  const untilMs = performance.now() + withinMs;
  let port = await openPort(path, BAUD);
  for (;;) {
    const { hungUp, ...probed } = await listen(port, untilMs - performance.now());
    if (!hungUp || performance.now() + ASK_EVERY_MS >= untilMs) return probed;
    await sleep(ASK_EVERY_MS);
    port = await reopening(openPort)(path, BAUD);
  }
}

async function listen(
  port: BoardPort,
  withinMs: number,
): Promise<ProbeResult & { readonly hungUp: boolean }> {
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
  const probed = { identity, noise: frames.garbageBytes > 0, hungUp };
  await closePort(port);
  return probed;
}
