/**
 * The REYAX RYLR896 and RYLR998: LoRa modules controlled by one AT command at a time (REYAX, "LoRa
 * AT command guide", RYLR896 of 2022-07-28 and RYLR998 of 2023-10-23).
 *
 * Frames are sent as base64url, because a line ending is not safe inside a command. +OK completes a
 * transmission. The guide does not say whether +OK comes before or after the air time, so the
 * transmit queue also computes the air time, and waits for the later of the two.
 */

import type { LoraAirtime } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { CommandSession, RESTARTED } from './command-session.ts';
import { type ModuleDriver, uartOf } from './driver.ts';
import { decodeLatin1, encodeAscii, printable } from './inbox.ts';
import {
  COMMON,
  integerSetting,
  type ModuleFile,
  type ModuleKind,
  type Setting,
  UINT16,
} from './module-kind.ts';
import { REYAX_DATA_BYTES, ReyaxLines, type ReyaxOutput } from './reyax-lines.ts';
import {
  formatAnswer,
  REYAX_BANDWIDTHS,
  REYAX_PREAMBLE,
  type ReyaxAsk,
  type ReyaxConfig,
  type ReyaxLora,
  setUpReyax,
  spreadingFactorOf,
} from './reyax-setup.ts';

/** `AT+SEND=0,240,` and CR LF. On the air, the module adds 8 bytes and LoRa adds its header. */
const FRAMING_BYTES = 16;
/** Base64 encodes three bytes in four characters. */
const MTU_BYTES = (REYAX_DATA_BYTES / 4) * 3;
const BROADCAST = 0;

const TEXT = /^[A-Za-z0-9_-]+$/;

/** The values for AT+PARAMETER that a file leaves out (RYLR998 AT command guide). */
const LORA_DEFAULTS = { spreadingFactor: 9, bandwidthKhz: 125, codingRate: 1 };
/** Longer symbols require low data rate optimization (SX1272/73 data sheet, 4.1.1.6). */
const LONG_SYMBOL_MS = 16;

const FREQUENCY: Setting<number> = {
  type: 'number',
  description: 'The center frequency of a RYLR module in MHz.',
  example: 869.525,
  limit: { from: 137, to: 1020 },
};

const SETTINGS = {
  address: COMMON.address(UINT16),
  network: COMMON.network({ from: 0, to: 18 }),
  frequencyMhz: FREQUENCY,
  spreadingFactor: integerSetting('The LoRa spreading factor of a RYLR module.', 9, {
    from: 5,
    to: 12,
  }),
  bandwidthKhz: integerSetting('The LoRa bandwidth of a RYLR module in kHz.', 125, {
    oneOf: [...REYAX_BANDWIDTHS.keys()],
  }),
  codingRate: integerSetting('The LoRa coding rate of a RYLR module, from 1 (4/5) to 4 (4/8).', 1, {
    from: 1,
    to: 4,
  }),
  preambleSymbols: integerSetting('The preamble length of a RYLR module in symbols.', 12, {
    from: 4,
    to: 25,
  }),
  powerDbm: COMMON.powerDbm({ from: 0, to: 22 }),
};

export const REYAX: ModuleKind<ReyaxConfig, typeof SETTINGS> = {
  driver: 'reyax',
  protocol: 'REYAX AT commands',
  label: 'a RYLR module',
  defaultBaud: 115_200,
  settings: SETTINGS,
  bandHint: 'use frequencyMhz: 869.525, where the limit is 10 %',
  defaultTiming: ({ spreadingFactor }) => (spreadingFactor === 7 ? 'lora-sf7' : 'lora-sf9'),
  configOf: (file, port) => ({
    driver: 'reyax',
    ...port,
    module: {
      address: file.address ?? null,
      network: file.network ?? null,
      powerDbm: file.powerDbm ?? null,
      frequencyMhz: file.frequencyMhz ?? null,
      lora: loraOf(file),
    },
  }),
  open: reyaxDriver,
  frequenciesMhz: ({ module }) => (module.frequencyMhz === null ? [] : [module.frequencyMhz]),
  bandwidthKhz: ({ module }) => module.lora?.bandwidthKhz ?? null,
  airtime: ({ module }, assumed) => (module.lora === null ? assumed : loraAirtime(module.lora)),
};

function loraOf(file: ModuleFile<typeof SETTINGS>): ReyaxLora | null {
  const { spreadingFactor, bandwidthKhz, codingRate, preambleSymbols } = file;
  const given = [spreadingFactor, bandwidthKhz, codingRate, preambleSymbols];
  if (given.every((value) => value === undefined)) return null;
  return {
    spreadingFactor: spreadingFactor ?? LORA_DEFAULTS.spreadingFactor,
    bandwidthKhz: bandwidthKhz ?? LORA_DEFAULTS.bandwidthKhz,
    codingRate: codingRate ?? LORA_DEFAULTS.codingRate,
    preambleSymbols: preambleSymbols ?? null,
  };
}

function loraAirtime(lora: ReyaxLora): LoraAirtime {
  const { spreadingFactor, bandwidthKhz, codingRate, preambleSymbols } = lora;
  return {
    kind: 'lora',
    spreadingFactor,
    bandwidthHz: bandwidthKhz * 1000,
    codingRate,
    preambleSymbols: preambleSymbols ?? REYAX_PREAMBLE,
    implicitHeader: false,
    crc: true,
    lowDataRate: 2 ** spreadingFactor / bandwidthKhz > LONG_SYMBOL_MS,
  };
}

function reyaxDriver(config: ReyaxConfig, given: SharedProfile, timeline: Timeline): ModuleDriver {
  const uart = uartOf(given, { baud: config.baud, framingBytes: FRAMING_BYTES, onAir: true });
  const mtuBytes = Math.min(given.mtuBytes, MTU_BYTES);
  return {
    mtuBytes,
    profile: { ...given, uart, mtuBytes: Math.ceil((mtuBytes * 4) / 3) },
    completion: 'signalled',
    pack: (frame) => encodeAscii(Buffer.from(frame).toString('base64url')),
    begin: (port, events) =>
      new ReyaxSession({ ...config, profile: given }, port, timeline, events),
  };
}

/** Decodes received data. Null unless it is canonical base64url, as members send it. */
function unpack(data: string): Uint8Array | null {
  if (!TEXT.test(data) || data.length % 4 === 1) return null;
  const bytes = Buffer.from(data, 'base64url');
  // Leftover bits must be zero, so that each frame has exactly one encoding.
  return bytes.toString('base64url') === data ? Uint8Array.from(bytes) : null;
}

class ReyaxSession extends CommandSession<ReyaxConfig & { profile: SharedProfile }, string> {
  private readonly lines = new ReyaxLines();
  private lastError = '';

  async ready(): Promise<string | null> {
    const error = await setUpReyax(this.config, this.ask, () => this.receivedBytes > 0);
    if (error === null && this.config.module.lora === null) await this.compareSpeed();
    this.isReady = true;
    return error;
  }

  /**
   * Warns of a module slower than the profile. A RYLR896 ships with spreading factor 12, at which a
   * frame takes six times as long as at 9.
   */
  private async compareSpeed(): Promise<void> {
    const { airtime } = this.config.profile;
    const present = await spreadingFactorOf(this.ask);
    if (airtime.kind !== 'lora' || present === null || present <= airtime.spreadingFactor) return;
    this.events.onNotice(
      `the radio module uses spreading factor ${present}, but the timing profile assumes ${airtime.spreadingFactor}, so replies ` +
        `arrive late and air time is undercounted; set spreadingFactor: ${airtime.spreadingFactor} in the swarm file`,
    );
  }

  private ask: ReyaxAsk = (command, isAnswer, withinMs) => {
    const isAnswerOrError = (line: string) => isAnswer(line) || line.startsWith('+ERR');
    return this.request(encodeAscii(`${command}\r\n`), isAnswerOrError, withinMs);
  };

  onData(bytes: Uint8Array): void {
    this.receivedBytes += bytes.length;
    this.lines.push(bytes, (said) => this.hear(said));
  }

  private hear(said: ReyaxOutput): void {
    switch (said.said) {
      case 'noise':
        this.events.onDrop('malformed', said.bytes);
        return;
      case 'received': {
        const frame = unpack(said.data);
        if (frame === null) this.events.onDrop('malformed', said.data.length);
        else this.events.onFrame(frame, said.data.length);
        return;
      }
      case 'line':
        if (this.isReady) this.hearLine(said.line);
        else this.onReply?.(said.line);
    }
  }

  private hearLine(line: string): void {
    if (line === '+READY') {
      this.events.onFailure(RESTARTED);
      return;
    }
    if (line === '+OK') this.lastError = '';
    else if (line.startsWith('+ERR')) this.reportError(line);
    else return;
    this.unansweredFrames = 0;
    this.events.onFinished();
  }

  /** Reports an error only when it changes, because a busy module repeats it for every frame. */
  private reportError(line: string): void {
    if (line === this.lastError) return;
    this.lastError = line;
    this.events.onNotice(
      `cannot send a frame: the radio module replied ${formatAnswer(printable(line))}`,
    );
  }

  protected sendCommand(packed: Uint8Array): Uint8Array {
    return encodeAscii(`AT+SEND=${BROADCAST},${packed.length},${decodeLatin1(packed)}\r\n`);
  }
}
