/**
 * What each output of a Firmata board should be, and the repair of one that differs.
 *
 * Firmata acknowledges nothing, so a lost byte would leave a motor on for good. After the end of a
 * grant, a guarded output should be safe until it is written again, so a repair never undoes a trip.
 */

import {
  type Channel,
  firstRegisterOf,
  type Guard,
  nameOf,
  type Output,
  PCA9685,
} from './guard.ts';

export const MODE = { output: 1, pwm: 3, servo: 4 } as const;

/** The messages to the board. They do not call back into the record. */
export interface OutputPort {
  setMode(pin: number, mode: number): void;
  setLevel(pin: number, level: number): void;
  setAnalog(pin: number, value: number): void;
  setRegisters(address: number, bytes: readonly number[]): void;
  /** The board's answer is passed to `Outputs.compare`. */
  queryPin(pin: number): void;
  /** The value of a pin that is always high. */
  fullDuty(): number;
}

interface Entry {
  readonly output: Output;
  /** Only pins have a mode. */
  mode?: number;
  /** The mode when the board was last asked. */
  askedMode?: number | undefined;
  /**
   * A level, a duty, a servo's position, or a channel's registers as a little-endian number. Null is
   * the state before any write, which for a guarded output is the safe one.
   */
  value: number | null;
  safe?: Guard['safe'];
  /** A grant has ended since the last write, so the output is safe whatever its value. */
  isCut?: boolean;
}

const CHANNEL_OFF = PCA9685.fullOff << 24;
const CHANNEL_ON = PCA9685.fullOn << 8;

export class Outputs {
  private readonly port: OutputPort;
  private readonly entries = new Map<string, Entry>();
  private isSealed = false;

  constructor(port: OutputPort) {
    this.port = port;
  }

  /** Records the writes to a channel. Those to pins are always recorded. */
  track(output: Output): void {
    this.entryOf(output);
  }

  guard({ output, safe }: Guard): void {
    this.entryOf(output).safe = safe;
  }

  /** Undefined if the output is not guarded. */
  safeLevelOf(output: Output): Guard['safe'] | undefined {
    return this.entries.get(nameOf(output))?.safe;
  }

  modeOf(pin: number): number | undefined {
    return this.entries.get(nameOf(pin))?.mode;
  }

  /** Whether the last write took a guarded output from its safe level. */
  isActive(output: Output): boolean {
    const safe = this.safeLevelOf(output);
    return safe !== undefined && this.levelOf(output) !== safe;
  }

  /** The level that was last written to a guarded output; null for pulses. */
  levelOf(output: Output): Guard['safe'] | null {
    const entry = this.entryOf(output);
    const { mode, value, safe = null } = entry;
    if (value === null) return safe;
    if (typeof output !== 'number')
      return value === CHANNEL_OFF ? 'low' : value === CHANNEL_ON ? 'high' : null;
    if (mode === MODE.servo) return null;
    return value === 0 ? 'low' : value >= this.highValueOf(entry) ? 'high' : null;
  }

  /** Whether a grant has ended since this guarded output was last written. */
  isCut(output: Output): boolean {
    return this.entryOf(output).isCut === true;
  }

  hasChannelsAt(address: number): boolean {
    return this.entries
      .values()
      .some(({ output }) => typeof output !== 'number' && output.address === address);
  }

  /** Returns whether the message may be sent. */
  noteMode(pin: number, mode: number): boolean {
    const entry = this.entryOf(pin);
    if (this.isLocked(entry)) return false;
    Object.assign(entry, { mode, value: null });
    return true;
  }

  /** Returns whether the message may be sent. */
  noteValue(output: Output, value: number): boolean {
    const entry = this.entryOf(output);
    if (this.isLocked(entry)) return false;
    Object.assign(entry, { value, isCut: false });
    return true;
  }

  /** Returns whether the message may be sent. The first byte is a register's number. */
  noteRegisters(address: number, bytes: Buffer): boolean {
    if (bytes.length !== 1 + PCA9685.registersPerChannel) return true;
    const channel = (bytes[0]! - PCA9685.firstRegister) / PCA9685.registersPerChannel;
    const output = { address, channel };
    return !this.entries.has(nameOf(output)) || this.noteValue(output, bytes.readUInt32LE(1));
  }

  /** The board has made the guarded outputs safe. */
  noteGrantEnded(): void {
    for (const entry of this.entries.values()) entry.isCut = entry.safe !== undefined;
  }

  /** Writes a guarded output again, as it was before its grant ended. */
  restore(output: Output): void {
    const entry = this.entryOf(output);
    if (this.isActive(output) && this.noteValue(output, entry.value!))
      this.send(entry, entry.value!);
  }

  /** Makes the guarded outputs safe without relying on the firmware, and ignores later writes to them. */
  seal(): void {
    if (this.isSealed) return;
    this.isSealed = true;
    for (const entry of this.entries.values()) {
      const { output, mode, value, safe } = entry;
      if (safe === undefined) continue;
      if (mode === MODE.servo) {
        // Only another mode ends the pulses.
        entry.mode = MODE.output;
        this.port.setMode(output as number, MODE.output);
      } else if (value !== null || isOutputMode(mode)) this.send(entry, this.safeValueOf(entry)!);
      entry.value = null;
    }
  }

  /** Asks the board for each output pin. A channel is written again, which is shorter than reading it. */
  verify(): void {
    for (const entry of this.entries.values()) {
      const { output, mode } = entry;
      if (typeof output !== 'number') {
        const value = this.expectedValueOf(entry);
        if (value !== null) this.send(entry, value);
      } else if (isOutputMode(mode)) {
        entry.askedMode = mode;
        this.port.queryPin(output);
      }
    }
  }

  /** Repairs a pin from the board's answer. An outdated value only causes a redundant write. */
  compare(pin: number, reported: { readonly mode: number; readonly value: number }): void {
    const entry = this.entryOf(pin);
    const { mode, askedMode } = entry;
    entry.askedMode = undefined;
    if (mode === undefined || askedMode !== mode) return;
    const value = this.expectedValueOf(entry);
    const mustEndPulses = value === null && entry.safe !== undefined && reported.value !== 0;
    const needsMode = reported.mode !== mode || mustEndPulses;
    if (needsMode) this.port.setMode(pin, mode);
    if (value !== null && (needsMode || reported.value !== value)) this.send(entry, value);
  }

  private entryOf(output: Output): Entry {
    return this.entries.getOrInsert(nameOf(output), { output, value: null });
  }

  private isLocked({ safe }: Entry): boolean {
    return this.isSealed && safe !== undefined;
  }

  private expectedValueOf(entry: Entry): number | null {
    if (entry.safe === undefined) return entry.value;
    return (entry.isCut ? null : entry.value) ?? this.safeValueOf(entry);
  }

  /** No value stops a servo's pulses. */
  private safeValueOf(entry: Entry): number | null {
    const { output, mode, safe } = entry;
    if (typeof output !== 'number') return CHANNEL_OFF;
    if (mode === MODE.servo) return null;
    return safe === 'low' ? 0 : this.highValueOf(entry);
  }

  private highValueOf({ mode }: Entry): number {
    return mode === MODE.pwm ? this.port.fullDuty() : 1;
  }

  private send({ output, mode }: Entry, value: number): void {
    if (typeof output !== 'number') this.sendChannel(output, value);
    else if (mode === MODE.pwm || mode === MODE.servo) this.port.setAnalog(output, value);
    else this.port.setLevel(output, value);
  }

  private sendChannel(channel: Channel, value: number): void {
    const registers = Buffer.alloc(PCA9685.registersPerChannel);
    registers.writeUInt32LE(value);
    this.port.setRegisters(channel.address, [firstRegisterOf(channel), ...registers]);
  }
}

export function isOutputMode(mode: number | undefined): boolean {
  return mode === MODE.output || mode === MODE.pwm || mode === MODE.servo;
}
