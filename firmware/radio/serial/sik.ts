/**
 * SiK telemetry radios. They are configured with AT commands in the data stream, after `+++`
 * between two silences (SiK firmware, at.c; rfdesign.com.au, "SiK AT Commands").
 *
 * Entering command mode takes over two seconds, so it is skipped if no settings are configured.
 * Settings are written only if they differ, because they are stored in flash and require a restart.
 */

import {
  encodeAscii,
  linesOf,
  type ModuleSetupContext,
  noAnswerError,
  printable,
} from './inbox.ts';
import { COMMON, UINT16 } from './module-kind.ts';
import { type ModuleSettings, transparentKind, withRate } from './transparent.ts';

/** A second of silence before and after the plus signs. */
const GUARD_MS = 1100;
const ANSWER_MS = 500;
/** The time from ATZ until the radio accepts data again. */
const START_MS = 1500;

/** The numbers of the S parameters. */
const SERIAL_SPEED = 1;
const AIR_SPEED = 2;
const NETWORK = 3;
const POWER = 4;
/** 0 selects raw framing: packets are not split at MAVLink message boundaries. */
const MAVLINK = 6;

/** Air rates in bits per second. Parameter S2 holds them in thousands. */
const SIK_AIR_RATES = [
  2000, 4000, 8000, 16_000, 19_000, 24_000, 32_000, 48_000, 64_000, 96_000, 128_000, 192_000,
  250_000,
];
/**
 * Power steps in dBm: up to 20 of an HM-TRP, from 21 of an RFD900. The radio rounds other values
 * up to the next step (SiK firmware, radio_443x.c).
 */
const SIK_POWERS = [1, 2, 5, 8, 11, 14, 17, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30];
/** SiK's time-division multiplexing is designed for this many radios. */
const SIK_MEMBERS = 2;

const SETTINGS = {
  network: COMMON.network(UINT16),
  airRate: COMMON.airRate({ oneOf: SIK_AIR_RATES }),
  powerDbm: COMMON.powerDbm({ from: 0, to: 30 }),
};

export type SikSettings = ModuleSettings<'sik', typeof SETTINGS>;

export const SIK = transparentKind({
  kind: 'sik',
  label: 'a SiK radio',
  defaultBaud: 57_600,
  bauds: [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200],
  settings: SETTINGS,
  // The radio sends empty packets while it has no data (SiK firmware, tdm.c).
  idleShare: 0.02,
  defaultTiming: () => 'sik',
  setUp: setUpSik,
  settingWarning({ powerDbm = 1 }) {
    if (SIK_POWERS.includes(powerDbm)) return null;
    const used = SIK_POWERS.find((power) => power > powerDbm);
    const what = `a 20 dBm SiK radio has no ${powerDbm} dBm power level and transmits at ${used} dBm instead`;
    return { key: 'powerDbm', what, fix: `use one of ${SIK_POWERS.slice(0, 8).join(', ')}` };
  },
  swarmSizeWarning: (members) =>
    members > SIK_MEMBERS
      ? `SiK radios work in pairs, but the swarm has ${members} members; use the SiK multipoint ` +
        'firmware, or radios that share a channel, such as the HC-12 or E22'
      : null,
  airtime: ({ module }, assumed) => withRate(assumed, module.airRate),
});

async function setUpSik(
  settings: SikSettings,
  context: ModuleSetupContext,
): Promise<string | null> {
  const { network, airRate, powerDbm } = settings;
  if (network === null && airRate === null && powerDbm === null) return null;
  if (!(await enter(context))) {
    const hint =
      'check that it is a SiK radio, that the baud rate is correct, and that TX is wired to RX';
    return noAnswerError('the radio', '+++', context, hint);
  }
  const wanted: readonly (readonly [number, number | null])[] = [
    [SERIAL_SPEED, Math.floor(context.baud / 1000)],
    [AIR_SPEED, airRate === null ? null : Math.floor(airRate / 1000)],
    [NETWORK, network],
    [POWER, powerDbm],
    [MAVLINK, 0],
  ];
  let changed = false;
  for (const [parameter, value] of wanted) {
    if (value === null) continue;
    const present = await ask(context, `ATS${parameter}?`);
    if (present === String(value)) continue;
    const command = `ATS${parameter}=${value}`;
    const error = await sendCommand(context, command);
    if (error !== null) return error;
    changed = true;
  }
  return leave(context, changed);
}

async function enter(context: ModuleSetupContext): Promise<boolean> {
  const { inbox, port } = context;
  await inbox.pause(GUARD_MS);
  inbox.clear();
  port.write(encodeAscii('+++'));
  const isOk = (held: Uint8Array) => (linesOf(held).includes('OK') ? true : null);
  if (await inbox.wait(isOk, GUARD_MS + ANSWER_MS)) return true;
  // An earlier process may have left the radio in command mode. Flush its partial line.
  port.write(encodeAscii('\r\n'));
  await inbox.pause(ANSWER_MS);
  return (await ask(context, 'AT')) === 'OK';
}

async function sendCommand(context: ModuleSetupContext, command: string): Promise<string | null> {
  const answer = await ask(context, command);
  if (answer === 'OK') return null;
  if (answer === null)
    return noAnswerError('the radio', command, context, 'check its power supply');
  return `the radio rejected ${command} (reply: ${printable(answer)}); use a value that the radio supports`;
}

async function leave(context: ModuleSetupContext, changed: boolean): Promise<string | null> {
  const { inbox, port } = context;
  if (!changed) {
    port.write(encodeAscii('ATO\r\n'));
    await inbox.pause(ANSWER_MS);
    return null;
  }
  const error = await sendCommand(context, 'AT&W');
  if (error !== null) return error;
  port.write(encodeAscii('ATZ\r\n'));
  await inbox.pause(START_MS);
  return null;
}

/** Sends a command. Resolves to the first line that is not its echo, or to null on timeout. */
async function ask({ inbox, port }: ModuleSetupContext, command: string): Promise<string | null> {
  inbox.clear();
  port.write(encodeAscii(`${command}\r\n`));
  return inbox.wait((held) => linesOf(held).find((line) => line !== command) ?? null, ANSWER_MS);
}
