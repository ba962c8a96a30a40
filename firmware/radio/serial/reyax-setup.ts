/**
 * Configures a REYAX module: queries each configured setting, and writes it if it differs (REYAX,
 * "LoRa AT command guide").
 */

import { printable } from './inbox.ts';
import type { PortConfig } from './module-kind.ts';

export interface ReyaxConfig extends PortConfig {
  readonly driver: 'reyax';
  readonly module: ReyaxSettings;
}

export interface ReyaxSettings {
  readonly address: number | null;
  readonly network: number | null;
  readonly frequencyMhz: number | null;
  readonly lora: ReyaxLora | null;
  readonly powerDbm: number | null;
}

/** The four values of AT+PARAMETER, which are set together. */
export interface ReyaxLora {
  readonly spreadingFactor: number;
  readonly bandwidthKhz: number;
  /** 1 for 4/5 to 4 for 4/8. */
  readonly codingRate: number;
  /** Null keeps the module's value: the RYLR896 and the RYLR998 accept different ranges. */
  readonly preambleSymbols: number | null;
}

/** The factory preamble of a RYLR998, in symbols. That of a RYLR896 is shorter. */
export const REYAX_PREAMBLE = 12;

/** The AT+PARAMETER code of each bandwidth in kHz (RYLR998 AT command guide). */
export const REYAX_BANDWIDTHS = new Map([
  [125, 7],
  [250, 8],
  [500, 9],
]);

/** Sends a command. Resolves to the first line that is its reply or +ERR, or to null on timeout. */
export type ReyaxAsk = (
  command: string,
  isAnswer: (line: string) => boolean,
  withinMs: number,
) => Promise<string | null>;

const ANSWER_MS = 500;
/** The wait after an empty line, which flushes any partial command from the module. */
const FRESH_MS = 150;
const TRIES = 3;

/** What the numbers after +ERR= mean, in both guides. */
const ERRORS: Readonly<Record<string, string>> = {
  '1': 'missing line ending',
  '2': 'command does not start with AT',
  '3': 'missing = in the command',
  '4': 'unknown command',
  '5': 'length does not match the data',
  '10': 'transmit timeout',
  '11': 'receive timeout',
  '12': 'checksum error',
  '13': 'data exceeds 240 bytes',
  '14': 'cannot save the setting',
  '15': 'unknown error',
  '17': 'previous transmission not finished',
  '18': 'preamble value not allowed',
  '19': 'invalid header in received data',
};

/** Adds the meaning to an error code: `+ERR=17 (previous transmission not finished)`. */
export function formatAnswer(line: string): string {
  const meaning = ERRORS[/^\+ERR=(\d+)$/.exec(line)?.[1] ?? ''];
  return meaning === undefined ? line : `${line} (${meaning})`;
}

/** Applies the settings. Resolves to an error message, or to null on success. */
export async function setUpReyax(
  { baud, module }: ReyaxConfig,
  ask: ReyaxAsk,
  hasReceivedBytes: () => boolean,
): Promise<string | null> {
  if (!(await answersAt(ask))) {
    if (hasReceivedBytes())
      return 'the radio module is sending unreadable data; check the baud rate';
    return `the radio module is not responding to AT at ${baud} baud; check that it is a RYLR module and that TX is wired to RX`;
  }
  for (const [name, setting] of wanted(module)) {
    const present = await query(ask, name);
    const value = typeof setting === 'string' ? setting : setting(present);
    if (present === value) continue;
    const command = `AT+${name}=${value}`;
    const answer = await answerTo(ask, command);
    if (answer === null)
      return `the radio module is not responding to ${command}; check its power supply`;
    if (answer !== '+OK')
      return `the radio module rejected ${command} with ${formatAnswer(printable(answer))}`;
  }
  return null;
}

async function answersAt(ask: ReyaxAsk): Promise<boolean> {
  await ask('', () => false, FRESH_MS);
  for (let attempt = 0; attempt < TRIES; attempt++) {
    if ((await answerTo(ask, 'AT')) === '+OK') return true;
  }
  return false;
}

/** NETWORKID precedes PARAMETER, because only network 18 allows a preamble other than 12. */
function wanted({ address, network, frequencyMhz, lora, powerDbm }: ReyaxSettings) {
  const found: [name: string, value: string | ((present: string | null) => string)][] = [];
  if (address !== null) found.push(['ADDRESS', String(address)]);
  if (network !== null) found.push(['NETWORKID', String(network)]);
  if (frequencyMhz !== null) found.push(['BAND', String(Math.round(frequencyMhz * 1e6))]);
  if (lora !== null) {
    const bandwidth = REYAX_BANDWIDTHS.get(lora.bandwidthKhz);
    found.push([
      'PARAMETER',
      (present) => {
        const preamble = lora.preambleSymbols ?? present?.split(',')[3] ?? REYAX_PREAMBLE;
        return [lora.spreadingFactor, bandwidth, lora.codingRate, preamble].join();
      },
    ]);
  }
  if (powerDbm !== null) found.push(['CRFOP', String(powerDbm)]);
  return found;
}

/** The module's current spreading factor, or null if the module does not report it. */
export async function spreadingFactorOf(ask: ReyaxAsk): Promise<number | null> {
  const present = await query(ask, 'PARAMETER');
  return present === null ? null : Number(present.split(',')[0]);
}

/** The current value of a setting. Null if the module does not support the query. */
async function query(ask: ReyaxAsk, name: string): Promise<string | null> {
  const start = `+${name}=`;
  const line = await ask(`AT+${name}?`, (said) => said.startsWith(start), ANSWER_MS);
  return line?.startsWith(start) ? line.slice(start.length) : null;
}

function answerTo(ask: ReyaxAsk, command: string): Promise<string | null> {
  return ask(command, (line) => line === '+OK', ANSWER_MS);
}
