/**
 * The HC-12. It accepts AT commands instead of data while its SET pin is low (HC-12 user manual
 * v2.4, "Module parameter setting AT command").
 *
 * Settings are stored in flash, so they are written only if they differ.
 */

import {
  driveLine,
  encodeAscii,
  linesOf,
  type ModuleSetupContext,
  noAnswerError,
  printable,
  useBaud,
} from './inbox.ts';
import { COMMON, type Setting } from './module-kind.ts';
import { type ModuleSettings, transparentKind, type Wired, withRate } from './transparent.ts';

/** The manual: 40 ms from SET low to the first command, 80 ms from SET high to the first byte. */
const ENTER_MS = 60;
const LEAVE_MS = 120;
/** The manual: 200 ms before SET may go low again. */
const AGAIN_MS = 220;
const ANSWER_MS = 300;
/** AT+RX is answered in four lines. */
const SETTINGS_LINES = 4;
/** 9600 follows SET low at power-up or AT+DEFAULT. Modes FU2 and FU4 force 4800 and 1200. */
const LIKELY_BAUDS = [9600, 4800, 1200];

/** Transmit power in dBm of AT+P1 to AT+P8. */
const HC12_POWERS: readonly number[] = [-1, 2, 5, 8, 11, 14, 17, 20];
/** FU2 and FU4 take only short, rare packets, so they cannot carry a swarm. */
const MODES = ['FU1', 'FU3'] as const;

type Hc12Mode = (typeof MODES)[number];

const MODE: Setting<Hc12Mode> = {
  type: MODES,
  description: 'The transmission mode of an HC-12. FU2 and FU4 cannot carry a swarm.',
  example: 'FU3',
};

const SETTINGS = {
  /** Channel 1 is 433.4 MHz, and channels are 0.4 MHz apart. */
  channel: COMMON.channel({ from: 1, to: 100 }),
  powerDbm: COMMON.powerDbm({ oneOf: HC12_POWERS }),
  mode: MODE,
};

export type Hc12Settings = ModuleSettings<'hc12', typeof SETTINGS> & Wired;

export const HC12 = transparentKind({
  kind: 'hc12',
  label: 'an HC-12',
  defaultBaud: 9600,
  bauds: [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200],
  settings: SETTINGS,
  setPins: 'SET pin',
  defaultTiming: () => 'hc12',
  setUp: setUpHc12,
  frequenciesMhz: ({ module: { channel } }) => (channel === null ? [] : [433 + 0.4 * channel]),
  airtime: ({ module, baud }, assumed) => withRate(assumed, hc12Rate(module, baud)),
});

/** The air rate in bits per second. In FU3, the factory mode, it depends on the baud rate. */
function hc12Rate({ mode }: Hc12Settings, baud: number): number {
  if (mode === 'FU1') return 250_000;
  if (baud <= 2400) return 5000;
  if (baud <= 9600) return 15_000;
  return baud <= 38_400 ? 58_000 : 236_000;
}

async function setUpHc12(
  settings: Hc12Settings,
  context: ModuleSetupContext,
): Promise<string | null> {
  const { setLine } = settings;
  if (setLine === null) return null;
  // Opening the port asserted the line, which pulls SET low. Release it first for a clean start.
  const noLine = await driveLine(context, setLine, { asserted: false });
  if (noLine !== null) return noLine;
  await context.inbox.pause(AGAIN_MS);
  await driveLine(context, setLine, { asserted: true });
  await context.inbox.pause(ENTER_MS);
  const error = await write(settings, context);
  await driveLine(context, setLine, { asserted: false });
  await context.inbox.pause(LEAVE_MS);
  return error ?? (await useBaud(context, context.baud));
}

async function write(settings: Hc12Settings, context: ModuleSetupContext): Promise<string | null> {
  const baud = await findBaud(context);
  if (baud === null) {
    const hint = 'check that SET is wired to the line in lines.set, and TX to RX';
    return noAnswerError('the HC-12', 'AT', context, hint);
  }
  const present = await ask(context, 'AT+RX', SETTINGS_LINES);
  if (present === null || present.length < SETTINGS_LINES)
    return noAnswerError('the HC-12', 'AT+RX', context, 'power-cycle the module');
  for (const { command, isPresent } of wanted(settings, context.baud)) {
    if (present.some(isPresent)) continue;
    const [answer = null] = (await ask(context, command, 1)) ?? [];
    if (answer === null)
      return noAnswerError('the HC-12', command, context, 'check its power supply');
    // Some versions append text to the reply, but none shortens it.
    if (!answer.startsWith(`OK+${command.slice('AT+'.length)}`))
      return `the HC-12 rejected ${command} (reply: ${printable(answer)}); use a value that the module supports`;
  }
  return null;
}

/** The baud rate at which the module replies, or null. The configured rate is tried first. */
async function findBaud(context: ModuleSetupContext): Promise<number | null> {
  for (const baud of new Set([context.baud, ...LIKELY_BAUDS])) {
    if ((await useBaud(context, baud)) !== null) continue;
    for (let attempt = 0; attempt < 2; attempt++) {
      const [answer] = (await ask(context, 'AT', 1)) ?? [];
      if (answer === 'OK') return baud;
    }
  }
  return null;
}

interface Wanted {
  readonly command: string;
  /** Whether a line of the reply to AT+RX shows that the setting is already in effect. */
  readonly isPresent: (line: string) => boolean;
}

/** The mode comes first because it limits the baud rate. A new rate applies once SET is high. */
function wanted({ mode, channel, powerDbm }: Hc12Settings, baud: number): Wanted[] {
  const found: Wanted[] = [];
  const add = (setting: string, isPresent = (line: string) => line === `OK+${setting}`) =>
    found.push({ command: `AT+${setting}`, isPresent });
  if (mode !== null) add(mode);
  add(`B${baud}`);
  if (channel !== null) {
    const setting = `C${String(channel).padStart(3, '0')}`;
    // Some versions reply with RC instead of C.
    add(setting, (line) => [`OK+${setting}`, `OK+R${setting}`].includes(line));
  }
  if (powerDbm !== null) {
    const level = HC12_POWERS.indexOf(powerDbm) + 1;
    // Some versions pad the value, as in +02dBm.
    add(`P${level}`, (line) => Number(/^OK\+RP:([+-]\d+)dBm$/.exec(line)?.[1]) === powerDbm);
  }
  return found;
}

/** Sends a command and waits for at least `lines` lines. Null on timeout. */
async function ask(
  context: ModuleSetupContext,
  command: string,
  lines: number,
): Promise<string[] | null> {
  const { inbox, port } = context;
  inbox.clear();
  // The manual specifies no command terminator, but all versions accept CR LF.
  port.write(encodeAscii(`${command}\r\n`));
  const enough = (held: Uint8Array) => {
    const found = linesOf(held);
    return found.length >= lines ? found : null;
  };
  return inbox.wait(enough, ANSWER_MS);
}
