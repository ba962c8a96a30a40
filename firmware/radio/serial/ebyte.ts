/**
 * Code shared by the Ebyte modules. Their registers are read and written as bytes at 9600 baud, in
 * a mode selected by pins M0 and M1 (E22-900T22S and E32-433T20D user manuals, chapters 6 and 7).
 */

import { type Airtime, airtimeMs } from '../../../src/radio/airtime.ts';
import { USUAL_FRAME_BYTES } from '../../../src/radio/profile.ts';
import { driveLine, type ModuleSetupContext, useBaud } from './inbox.ts';
import type { OutputLine } from './port.ts';
import type { TransparentConfig } from './transparent.ts';

/** Registers are accessed only at this baud rate, regardless of the configured one. */
const SETTING_BAUD = 9600;
/** A mode change takes 2 ms, and up to 90 ms while the module loads its registers. */
const SWITCH_MS = 120;
const ANSWER_MS = 500;

/** UART baud rates, indexed by their register code. */
export const EBYTE_BAUDS: readonly number[] = [
  1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200,
];

/** The part of the record that all Ebyte modules have in common. */
export const EBYTE = {
  defaultBaud: 9600,
  bauds: EBYTE_BAUDS,
  hasAux: true,
  defaultTiming: () => 'lora-sf9' as const,
  unknownBandWarning: unknownChannelWarning,
  airtime: ebyteAirtime,
} as const;

/**
 * Ebyte does not publish the LoRa parameters behind its air rates, so this uses the nominal rate,
 * but only if that is slower than the timing profile.
 */
function ebyteAirtime(
  { module }: TransparentConfig<{ readonly airRate: number | null }>,
  assumed: Airtime,
): Airtime {
  if (module.airRate === null) return assumed;
  const nominal: Airtime = { kind: 'bits', bitsPerSecond: module.airRate, overheadBytes: 0 };
  return airtimeMs(nominal, USUAL_FRAME_BYTES) > airtimeMs(assumed, USUAL_FRAME_BYTES)
    ? nominal
    : assumed;
}

function unknownChannelWarning({
  module,
}: TransparentConfig<{ readonly channel: number | null }>): string | null {
  if (module.channel !== null) return null;
  return (
    'channel is not set, so members assume a duty cycle limit of 10 %, but 868 and 900 MHz modules are limited to ' +
    '1 % in Europe on their factory channel; set dutyPercent: 1, or dutyPercent: 10 for a 433 MHz module'
  );
}

/**
 * Runs `work` with the mode pin held high, which means that the line is deasserted. A newly opened
 * port asserts the line, so the module starts in normal mode. Without the line, nothing is configured.
 */
export async function inSettingMode(
  context: ModuleSetupContext,
  line: OutputLine | null,
  work: () => Promise<string | null>,
): Promise<string | null> {
  if (line === null) return null;
  const noLine = await driveLine(context, line, { asserted: false });
  if (noLine !== null) return noLine;
  await context.inbox.pause(SWITCH_MS);
  const error = (await useBaud(context, SETTING_BAUD)) ?? (await work());
  await driveLine(context, line, { asserted: true });
  const back = await useBaud(context, context.baud);
  await context.inbox.pause(SWITCH_MS);
  return error ?? back;
}

/** Sends a request, and waits for a reply of `length` bytes that begins with `start`. */
export async function askBytes(
  { inbox, port }: ModuleSetupContext,
  question: readonly number[],
  start: readonly number[],
  length: number,
): Promise<Uint8Array | null> {
  inbox.clear();
  port.write(Uint8Array.from(question));
  return inbox.wait((held) => {
    for (let at = 0; at + length <= held.length; at++) {
      if (start.every((byte, i) => held[at + i] === byte)) return held.slice(at, at + length);
    }
    return null;
  }, ANSWER_MS);
}

export function formatHex(bytes: Iterable<number>): string {
  return Array.from(bytes, (byte) => byte.toString(16).toUpperCase().padStart(2, '0')).join(' ');
}

/** The register code of a power in dBm: its index in one of the rows. */
export function powerCode(rows: readonly (readonly number[])[], powerDbm: number): number {
  return Math.max(...rows.map((row) => row.indexOf(powerDbm)));
}
