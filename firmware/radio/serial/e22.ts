/**
 * The Ebyte E22 (SX1262 or SX1268). It is configured through registers while M1 is high and M0 is
 * low (E22-900T22S user manual, chapter 7).
 *
 * The registers are stored in flash, so they are written only if they differ. The module's own
 * encryption key cannot be read and is left unchanged.
 */

import { equalBytes } from '../../../src/wire/bytes.ts';
import { askBytes, EBYTE, EBYTE_BAUDS, formatHex, inSettingMode, powerCode } from './ebyte.ts';
import { type ModuleSetupContext, noAnswerError } from './inbox.ts';
import { COMMON, type Setting, UINT16 } from './module-kind.ts';
import { type ModuleSettings, transparentKind, type Wired } from './transparent.ts';

/** ADDH, ADDL, NETID, REG0 to REG3. */
const REGISTERS = 7;
const READ = [0xc1, 0x00, REGISTERS];
const WRITE = [0xc0, 0x00, REGISTERS];
/** A reply repeats the request's header, with C1 as the command. */
const ANSWER = READ;

const WIRING = 'check that M1 is wired to the line in lines.set, M0 to ground, and TX to RX';

/** Air rates in bits per second, indexed by their code in REG0 (E22-900T22S manual, 7.2). */
const E22_AIR_RATES: readonly number[] = [300, 1200, 2400, 4800, 9600, 19_200, 38_400, 62_500];

/** Transmit power in dBm, indexed by code: one row for the T22 models, one for the T30 models. */
const E22_POWERS = [
  [22, 17, 13, 10],
  [30, 27, 24, 21],
] as const;

const LISTEN: Setting<boolean> = {
  type: 'boolean',
  description:
    'Whether an E22 checks that the channel is free before it transmits (listen before talk).',
  example: true,
};

const SETTINGS = {
  channel: COMMON.channel({ from: 0, to: 83 }),
  network: COMMON.network({ from: 0, to: 255 }),
  address: COMMON.address(UINT16),
  airRate: COMMON.airRate({ oneOf: E22_AIR_RATES }),
  powerDbm: COMMON.powerDbm({ oneOf: E22_POWERS.flat() }),
  /** REG3, bit 4. */
  listen: LISTEN,
};

export type E22Settings = ModuleSettings<'e22', typeof SETTINGS> & Wired;

export const E22 = transparentKind({
  ...EBYTE,
  kind: 'e22',
  label: 'an E22',
  settings: SETTINGS,
  setPins: 'M1 pin (with M0 grounded)',
  setUp: setUpE22,
  // The E22-400T22S and the E22-900T22S. No channel is in a European band on both.
  frequenciesMhz: ({ module: { channel } }) =>
    channel === null ? [] : [410.125 + channel, 850.125 + channel],
  listensOnLora: ({ module }) => module.listen === true,
});

function setUpE22(settings: E22Settings, context: ModuleSetupContext): Promise<string | null> {
  return inSettingMode(context, settings.setLine, async () => {
    const length = ANSWER.length + REGISTERS;
    const present = await askBytes(context, READ, ANSWER, length);
    if (present === null) return noAnswerError('the E22', 'a register read', context, WIRING);
    const registers = present.slice(ANSWER.length);
    const wanted = Uint8Array.from(e22Registers(registers, settings, context.baud));
    if (equalBytes(registers, wanted)) return null;
    const question = [...WRITE, ...wanted];
    const answer = await askBytes(context, question, ANSWER, length);
    if (answer !== null && equalBytes(answer.slice(ANSWER.length), wanted)) return null;
    const said = answer === null ? 'no valid reply' : formatHex(answer);
    return `the E22 rejected its settings (sent ${formatHex(question)}, received ${said}); check that this model supports them`;
  });
}

/** The present registers, with the changes that the settings and the driver require. */
export function e22Registers(
  present: ArrayLike<number>,
  settings: E22Settings,
  baud: number,
): number[] {
  const { address, network, channel, airRate, powerDbm, listen } = settings;
  let [high = 0, low = 0, netId = 0, uart = 0, packet = 0, channelByte = 0, mode = 0] =
    Array.from(present);
  if (address !== null) [high, low] = [address >> 8, address & 0xff];
  netId = network ?? netId;
  // REG0: baud rate, 8N1, air rate.
  const rate = airRate === null ? uart & 7 : E22_AIR_RATES.indexOf(airRate);
  uart = (EBYTE_BAUDS.indexOf(baud) << 5) | rate;
  // REG1: 240-byte packets, so that a frame fits in one. The last two bits are the power.
  packet &= 0x3f;
  if (powerDbm !== null) packet = (packet & ~3) | powerCode(E22_POWERS, powerDbm);
  channelByte = channel ?? channelByte;
  // REG3: no RSSI byte, transparent mode, no repeater. Bit 4 is listen before talk.
  mode &= ~0xe0;
  if (listen !== null) mode = listen ? mode | 0x10 : mode & ~0x10;
  return [high, low, netId, uart, packet, channelByte, mode];
}
