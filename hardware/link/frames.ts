/**
 * Splits a board's byte stream into complete Firmata messages, and drops everything else.
 *
 * firmata-io trusts its input: a truncated message makes it overrun a buffer or throw from its data
 * handler, and noise makes it report false pin changes. So only complete messages of a
 * valid length are passed on. Dropped bytes are counted, because they reveal a noisy line, a wrong
 * baud rate or the wrong firmware.
 */

export const FIRMATA = {
  startSysex: 0xf0,
  endSysex: 0xf7,
  reportVersion: 0xf9,
  systemReset: 0xff,
  setPinValue: 0xf5,
  analog: 0xe0,
  digital: 0x90,
  queryFirmware: 0x79,
  capabilityResponse: 0x6c,
  analogMappingResponse: 0x6a,
  pinStateResponse: 0x6e,
  i2cRequest: 0x76,
  i2cReply: 0x77,
  string: 0x71,
  pingReply: 0x75,
  oneWire: 0x73,
  stepper: 0x72,
  accelStepper: 0x62,
  serial: 0x60,
  pinStateQuery: 0x6d,
  roost: 0x0b,
} as const;

/** The minimum number of data bytes for each sysex type. A program may register a decoder for any other. */
const MIN_SYSEX_BYTES: Readonly<Record<number, number>> = {
  [FIRMATA.queryFirmware]: 2,
  [FIRMATA.capabilityResponse]: 1,
  [FIRMATA.analogMappingResponse]: 1,
  [FIRMATA.pinStateResponse]: 3,
  [FIRMATA.i2cReply]: 4,
  [FIRMATA.pingReply]: 10,
  [FIRMATA.oneWire]: 2,
  [FIRMATA.stepper]: 1,
  [FIRMATA.accelStepper]: 2,
  [FIRMATA.serial]: 1,
  [FIRMATA.roost]: 1,
};

/** Enough for the capability response of a board with 128 pins. */
const MAX_SYSEX_BYTES = 4096;

export class Frames {
  private readonly onMessage: (message: Uint8Array) => void;
  private held: number[] = [];
  /** The total number of bytes that belonged to no message. */
  garbageBytes = 0;

  /** `onMessage` receives each complete message, including its delimiters. */
  constructor(onMessage: (message: Uint8Array) => void) {
    this.onMessage = onMessage;
  }

  take(bytes: Uint8Array): void {
    for (const byte of bytes) this.takeByte(byte);
  }

  private takeByte(byte: number): void {
    const { held } = this;
    const isData = byte < 0x80;
    if (held.length === 0) {
      if (startsMessage(byte)) held.push(byte);
      else this.garbageBytes += 1;
      return;
    }
    if (held[0] === FIRMATA.startSysex && byte === FIRMATA.endSysex) {
      held.push(byte);
      this.finishSysex();
    } else if (!isData) {
      // The previous message was truncated, and this byte may start a new one.
      this.drop();
      this.takeByte(byte);
    } else {
      held.push(byte);
      if (held[0] !== FIRMATA.startSysex) {
        if (held.length === 3) this.finish();
      } else if (held.length > MAX_SYSEX_BYTES) this.drop();
    }
  }

  private finishSysex(): void {
    const { held } = this;
    const minBytes = MIN_SYSEX_BYTES[held[1]!] ?? 0;
    if (held.length - 3 >= minBytes) this.finish();
    else this.drop();
  }

  private finish(): void {
    const message = Uint8Array.from(this.held);
    this.held = [];
    this.onMessage(message);
  }

  private drop(): void {
    this.garbageBytes += this.held.length;
    this.held = [];
  }
}

function startsMessage(byte: number): boolean {
  const kind = byte & 0xf0;
  return (
    byte === FIRMATA.startSysex ||
    byte === FIRMATA.reportVersion ||
    kind === FIRMATA.analog ||
    kind === FIRMATA.digital
  );
}
