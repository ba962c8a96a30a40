/**
 * The Ebyte E32 (SX1276 or SX1278). It is configured through parameters while M0 and M1 are high
 * (E32-433T20D user manual, chapter 7).
 *
 * The parameters are stored in flash, so they are written only if they differ. Versions reply to a
 * write in different ways, so the parameters are read back afterwards.
 */

import { equalBytes } from '../../../src/wire/bytes.ts';
import { askBytes, EBYTE, EBYTE_BAUDS, formatHex, inSettingMode, powerCode } from './ebyte.ts';
import { type ModuleSetupContext, noAnswerError } from './inbox.ts';
import { COMMON, UINT16 } from './module-kind.ts';
import { type ModuleSettings, transparentKind, type Wired } from './transparent.ts';

const READ = [0xc1, 0xc1, 0xc1];
/** The header of parameters that survive a power loss. */
const SAVED = 0xc0;
/** A header and five parameters: ADDH, ADDL, SPED, CHAN, OPTION. */
const LENGTH = 6;
const WRITE_MS = 250;

const WIRING = 'check that M0 and M1 are wired to the line in lines.set, and TX to RX';

/** Air rates in bits per second, indexed by their code in SPED (E32-433T20D manual, 7.5). */
const E32_AIR_RATES: readonly number[] = [300, 1200, 2400, 4800, 9600, 19_200];

/** Transmit power in dBm, indexed by code: one row for the T20 models, one for the T30 models. */
const E32_POWERS = [
  [20, 17, 14, 10],
  [30, 27, 24, 21],
] as const;

/** 931 MHz on an E32-900. The 433 and 868 MHz models end at channel 31. */
const E32_LAST_CHANNEL = 69;

const SETTINGS = {
  channel: COMMON.channel({ from: 0, to: 255 }),
  address: COMMON.address(UINT16),
  airRate: COMMON.airRate({ oneOf: E32_AIR_RATES }),
  powerDbm: COMMON.powerDbm({ oneOf: E32_POWERS.flat() }),
};

export type E32Settings = ModuleSettings<'e32', typeof SETTINGS> & Wired;

export const E32 = transparentKind({
  ...EBYTE,
  kind: 'e32',
  label: 'an E32',
  settings: SETTINGS,
  setPins: 'M0 and M1 pins',
  setUp: setUpE32,
  settingWarning({ channel = 0 }) {
    if (channel <= E32_LAST_CHANNEL) return null;
    const what = `no E32 model supports channel ${channel}`;
    return { key: 'channel', what, fix: `use a channel from 0 to ${E32_LAST_CHANNEL}` };
  },
  // The E32-433T20D, and the E32-868T20D or E32-900T20D. No channel is in a European band on both.
  frequenciesMhz: ({ module: { channel } }) =>
    channel === null ? [] : [410 + channel, 862 + channel],
});

function setUpE32(settings: E32Settings, context: ModuleSetupContext): Promise<string | null> {
  return inSettingMode(context, settings.setLine, async () => {
    const present = await read(context);
    if (present === null) return noAnswerError('the E32', 'a register read', context, WIRING);
    const wanted = Uint8Array.from(e32Parameters(present, settings, context.baud));
    if (equalBytes(present, wanted)) return null;
    const question = [SAVED, ...wanted];
    context.port.write(Uint8Array.from(question));
    await context.inbox.pause(WRITE_MS);
    const now = await read(context);
    if (now !== null && equalBytes(now, wanted)) return null;
    const has = now === null ? 'nothing' : formatHex(now);
    return `the E32 rejected its settings (sent ${formatHex(question)}, read back ${has}); check that this model supports them`;
  });
}

/** Reads the five parameters, without their header. */
async function read(context: ModuleSetupContext): Promise<Uint8Array | null> {
  const saved = await askBytes(context, READ, [SAVED], LENGTH);
  return saved === null ? null : saved.slice(1);
}

/** The present parameters, with the changes that the settings and the driver require. */
export function e32Parameters(
  present: ArrayLike<number>,
  { address, airRate, channel, powerDbm }: E32Settings,
  baud: number,
): number[] {
  let [high = 0, low = 0, speed = 0, channelByte = 0, option = 0] = Array.from(present);
  if (address !== null) [high, low] = [address >> 8, address & 0xff];
  // SPED: 8N1, baud rate, air rate.
  const rate = airRate === null ? speed & 7 : E32_AIR_RATES.indexOf(airRate);
  speed = (EBYTE_BAUDS.indexOf(baud) << 3) | rate;
  channelByte = channel ?? channelByte;
  // OPTION: transparent (bit 7); power in the last two bits.
  option &= 0x7f;
  if (powerDbm !== null) option = (option & ~3) | powerCode(E32_POWERS, powerDbm);
  return [high, low, speed, channelByte, option];
}
