/**
 * Configures an XBee: detects its baud rate, selects API mode 2, and applies the settings (Digi,
 * "XBee/XBee-PRO S2C 802.15.4 RF Module User Guide", "AT commands").
 *
 * Nothing is written to flash. A module that restarts is configured again.
 */

import { encodeAscii, type Inbox, linesOf } from './inbox.ts';
import type { PortConfig } from './module-kind.ts';
import type { Port } from './port.ts';

export interface XbeeConfig extends PortConfig {
  readonly driver: 'xbee';
  readonly module: XbeeSettings;
}

export interface XbeeSettings {
  readonly channel: number | null;
  /** The PAN id. */
  readonly network: number | null;
  readonly address: number | null;
  /** 0 to 4. The power in dBm depends on the model. */
  readonly powerLevel: number | null;
}

/** Sends an AT command in a frame. Resolves to its status and value, or to null on timeout. */
export type XbeeAsk = (
  name: string,
  value: readonly number[],
) => Promise<{ readonly status: number; readonly value: Uint8Array } | null>;

interface XbeeSetupContext {
  readonly port: Port;
  /** Receives the replies in text command mode. */
  readonly inbox: Inbox;
  readonly ask: XbeeAsk;
  /** Whether any bytes have been received. */
  readonly hasReceivedBytes: () => boolean;
}

/** A new module uses this baud rate, with API mode off. */
const FACTORY_BAUD = 9600;
const API_MODE = 2;
/** Baud rates, indexed by their BD code. */
const BAUD_CODES = [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200, 230_400];
/** The guard time around +++ (GT) is one second by default. */
const GUARD_MS = 1100;
const ANSWER_MS = 500;
/** A new baud rate applies right after the reply. */
const SWITCH_MS = 50;

/**
 * Channel access as the timing profile assumes it: the standard's first back-off of 0 to 7 slots,
 * and a threshold of -75 dBm. An S2C ships with no back-off and a threshold of -44 dBm (Digi
 * 90001500, RN and CA).
 */
const CSMA_SETTINGS = [
  ['RN', 3],
  ['CA', 75],
] as const;

const STATUS_LABELS = ['OK', 'ERROR', 'invalid command', 'invalid parameter', 'failure'];

/** Applies the settings. Resolves to an error message, or to null on success. */
export async function setUpXbee(
  { baud, module }: XbeeConfig,
  context: XbeeSetupContext,
): Promise<string | null> {
  const found = await findModule(baud, context);
  if (found === null) {
    if (context.hasReceivedBytes())
      return 'the radio module is sending unreadable data; check the baud rate';
    return `the radio module is not responding at ${baud} baud; check that it is an XBee and that DOUT is wired to RX`;
  }
  const error = (await changeBaud(found, baud, context)) ?? (await set('AP', [API_MODE], context));
  if (error !== null) return error;
  for (const [name, value] of wanted(module)) {
    const settingError = await set(name, value, context);
    if (settingError !== null) return settingError;
  }
  // Errors are ignored: a module without these registers only collides more often.
  for (const [name, value] of CSMA_SETTINGS) await set(name, [value], context);
  return null;
}

/** The baud rate at which the module replies to frames, or null. Enables API mode if needed. */
async function findModule(baud: number, context: XbeeSetupContext): Promise<number | null> {
  const bauds = [...new Set([baud, FACTORY_BAUD])];
  for (const probe of [probeApiMode, probeCommandMode]) {
    for (const speed of bauds) {
      if ((await context.port.setBaud(speed)) && (await probe(context))) return speed;
    }
  }
  return null;
}

async function probeApiMode(context: XbeeSetupContext): Promise<boolean> {
  // Try twice, because the first attempt may only have terminated a partial frame.
  return (await context.ask('AP', [])) !== null || (await context.ask('AP', [])) !== null;
}

/** With API mode off, a module transmits frames as data. Only +++ enters command mode. */
async function probeCommandMode(context: XbeeSetupContext): Promise<boolean> {
  const { inbox, port } = context;
  await inbox.pause(GUARD_MS);
  for (const command of ['+++', `ATAP${API_MODE}\r`, 'ATCN\r']) {
    inbox.clear();
    port.write(encodeAscii(command));
    const isOk = (held: Uint8Array) => (linesOf(held).includes('OK') ? true : null);
    if (!(await inbox.wait(isOk, GUARD_MS + ANSWER_MS))) return false;
  }
  return probeApiMode(context);
}

async function changeBaud(
  from: number,
  to: number,
  context: XbeeSetupContext,
): Promise<string | null> {
  if (from === to) return null;
  const code = BAUD_CODES.indexOf(to);
  // A non-standard baud rate is sent literally, in four bytes.
  const value = code === -1 ? [to >>> 24, (to >> 16) & 0xff, (to >> 8) & 0xff, to & 0xff] : [code];
  const error = await set('BD', value, context);
  if (error !== null) return error;
  await context.inbox.pause(SWITCH_MS);
  if ((await context.port.setBaud(to)) && (await probeApiMode(context))) return null;
  return `the radio module accepted ${to} baud but is not responding at that rate; use another baud rate`;
}

function wanted({ channel, network, address, powerLevel }: XbeeSettings) {
  const found: [name: string, value: number[]][] = [];
  if (channel !== null) found.push(['CH', [channel]]);
  if (network !== null) found.push(['ID', [network >> 8, network & 0xff]]);
  if (address !== null) found.push(['MY', [address >> 8, address & 0xff]]);
  if (powerLevel !== null) found.push(['PL', [powerLevel]]);
  return found;
}

async function set(
  name: string,
  value: readonly number[],
  { ask }: XbeeSetupContext,
): Promise<string | null> {
  const present = await ask(name, []);
  if (present?.status === 0 && numberOf(present.value) === numberOf(value)) return null;
  const answer = await ask(name, value);
  const number = `0x${numberOf(value).toString(16).toUpperCase()}`;
  if (answer === null)
    return `the radio module is not responding to the ${name} command; check its power supply`;
  if (answer.status === 0) return null;
  const label = STATUS_LABELS[answer.status] ?? `status ${answer.status}`;
  return `the radio module rejected ${name} ${number} (reply: ${label}); use a value that the module supports`;
}

/** Values come with or without leading zeros. */
function numberOf(bytes: ArrayLike<number>): number {
  return Array.from(bytes).reduce((sum, byte) => sum * 256 + byte, 0);
}
