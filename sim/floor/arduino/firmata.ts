/**
 * An Uno with Firmata, as far as the bytes on its serial line show it. The emulated chip
 * (sim/emulators/board) runs the real firmware, but no faster than real time.
 */

import type { Level } from '../../../hardware/board/board.ts';
import { FIRMATA } from '../../../hardware/link/frames.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import { clamp } from '../geometry.ts';
import { DeadMan, type TimePorts, toSevenBits } from './dead-man.ts';

export interface Firmware {
  /** `RoostFirmata` has the dead-man switch. */
  readonly name: string;
  readonly version: readonly [major: number, minor: number];
  readonly protocol: readonly [major: number, minor: number];
  readonly pins?: number;
}

export interface FirmataPorts extends TimePorts {
  send(bytes: readonly number[]): void;
  /** The distance in meters that an ultrasonic sensor on this pin measures. */
  ping?(pin: number): number;
  onI2c?(): void;
}

interface PinState {
  mode: number;
  value: number;
  pullUp: boolean;
  driven: Level | null;
}

export const ROOST_FIRMATA: Firmware = { name: 'RoostFirmata', version: [1, 2], protocol: [2, 6] };
export const MODE = { input: 0, output: 1, analog: 2, pwm: 3, servo: 4, pullUp: 0x0b } as const;
export const FIRST_ANALOG = 14;
const PWM_PINS = [3, 5, 6, 9, 10, 11];
const REQUEST = {
  pinMode: 0xf4,
  reportAnalog: 0xc0,
  reportPort: 0xd0,
  capabilities: 0x6b,
  analogMapping: 0x69,
  extendedAnalog: 0x6f,
  servo: 0x70,
  sampling: 0x7a,
} as const;
const SAMPLING_MS = 19;
/** Out and back. */
const ECHO_MICROSECONDS_PER_METER = 5820;

export class FirmataModel {
  protected firmware: Firmware;
  protected pins: PinState[] = [];
  private readonly ports: FirmataPorts;
  private readonly volts: number[] = Array(8).fill(0);
  private readonly reportedChannels = new Set<number>();
  private readonly reportedPorts = new Set<number>();
  private readonly sampling: Timer;
  private deadMan: DeadMan | null = null;
  private samplingMs = SAMPLING_MS;
  private received: number[] = [];

  constructor(ports: FirmataPorts, firmware: Firmware = ROOST_FIRMATA) {
    this.ports = ports;
    this.firmware = firmware;
    this.sampling = ports.makeTimer(() => this.sample());
    this.boot(1);
  }

  /** Null lets the pin float. */
  drive(pin: number, level: Level | null): void {
    if (this.pins[pin]!.driven === level) return;
    this.pins[pin]!.driven = level;
    this.sendPort(pin >> 3);
  }

  setVolts(channel: number, volts: number): void {
    this.volts[channel] = volts;
  }

  /** From 0 to 1. */
  duty(pin: number): number {
    const { mode, value } = this.pins[pin]!;
    return mode === MODE.pwm ? value / 255 : mode === MODE.output ? value : 0;
  }

  /** From -1 to 1 around the neutral pulse, and 0 without pulses. Large values are microseconds. */
  pulse(pin: number): number {
    const { mode, value } = this.pins[pin]!;
    if (mode !== MODE.servo || value < 0) return 0;
    return clamp(value < 544 ? (value - 90) / 90 : (value - 1500) / 500, -1, 1);
  }

  take(bytes: Iterable<number>): void {
    const { received } = this;
    for (const byte of bytes) {
      if (byte >= 0x80 && byte !== FIRMATA.endSysex) received.length = 0;
      received.push(byte);
      if (isComplete(received)) this.obey(received.splice(0));
    }
  }

  /** Ends its timers. */
  off(): void {
    this.sampling.set(null);
    this.deadMan?.end();
  }

  /** `resetCause` has the flags of the chip's register MCUSR. */
  boot(resetCause: number): void {
    this.off();
    this.pins = Array.from({ length: this.firmware.pins ?? 20 }, (_, pin) => ({
      mode: MODE.input,
      value: 0,
      pullUp: false,
      driven: this.pins[pin]?.driven ?? null,
    }));
    const put = (pin: number, value: number): void => {
      const isPwm = this.pins[pin]!.mode === MODE.pwm;
      this.put(pin, isPwm ? MODE.pwm : MODE.output, isPwm ? 255 * value : value);
    };
    const ports = { ...this.ports, put, sendSysex: (data: readonly number[]) => this.sysex(data) };
    this.deadMan =
      this.firmware.name === ROOST_FIRMATA.name ? new DeadMan(ports, resetCause) : null;
    this.received = [];
    this.systemReset();
  }

  protected obey([command = 0, pin = 0, ...rest]: readonly number[]): void {
    const [kind, low] = [command & 0xf0, command & 0x0f];
    if (command === FIRMATA.startSysex) this.obeySysex(pin, rest.slice(0, -1));
    else if (command === FIRMATA.reportVersion) this.send([command, ...this.firmware.protocol]);
    else if (command === FIRMATA.systemReset) this.systemReset();
    else if (command === REQUEST.pinMode) this.setMode(pin, rest[0]!);
    else if (command === FIRMATA.setPinValue) this.write(pin, MODE.output, rest[0]!);
    else if (kind === FIRMATA.digital) this.writePort(low, pin | (rest[0]! << 7));
    else if (kind === FIRMATA.analog) this.writeAnalog(low, pin | (rest[0]! << 7));
    else if (kind === REQUEST.reportAnalog) this.reportAnalog(low, pin === 1);
    else if (kind === REQUEST.reportPort) {
      this.reportedPorts[pin === 1 ? 'add' : 'delete'](low);
      this.sendPort(low);
    }
  }

  protected send(bytes: readonly number[]): void {
    this.ports.send(bytes);
  }

  protected put(pin: number, mode: number, value: number): void {
    Object.assign(this.pins[pin]!, { mode, value });
  }

  protected obeySysex(command: number, data: readonly number[]): void {
    const { firmware, pins, ports } = this;
    const [pin = 0, low = 0, high = 0] = data;
    const state = pins[pin];
    if (command === FIRMATA.queryFirmware) {
      const name = [...Buffer.from(firmware.name)].flatMap(toSevenBits);
      this.sysex([command, ...firmware.version, ...name]);
    } else if (command === REQUEST.capabilities)
      this.sysex([command + 1, ...pins.flatMap((_, at) => [...this.modesOf(at), 0x7f])]);
    else if (command === REQUEST.analogMapping)
      this.sysex([
        command + 1,
        ...pins.map((_, at) => (at < FIRST_ANALOG ? 127 : at - FIRST_ANALOG)),
      ]);
    else if (command === FIRMATA.pinStateQuery && state)
      this.sysex([command + 1, pin, state.mode, ...toSevenBits(Math.max(0, state.value))]);
    else if (command === REQUEST.sampling) this.samplingMs = Math.max(1, pin | (low << 7));
    else if (command === REQUEST.servo) this.setMode(pin, MODE.servo);
    else if (command === REQUEST.extendedAnalog) this.writeAnalog(pin, low | (high << 7));
    else if (command === FIRMATA.roost) this.deadMan?.obey(data);
    else if (command === FIRMATA.i2cRequest) ports.onI2c?.();
    else if (command === FIRMATA.pingReply) {
      const echo = Math.round(ECHO_MICROSECONDS_PER_METER * (ports.ping?.(pin) ?? 0));
      this.sysex([command, ...[pin, 0, 0, echo >> 8, echo & 0xff].flatMap(toSevenBits)]);
    }
  }

  /** Each mode is followed by its resolution. Pins 0 and 1 are the serial line. */
  private modesOf(pin: number): number[] {
    const { protocol, name, version } = this.firmware;
    if (pin < 2) return [];
    const hasServos = name === ROOST_FIRMATA.name && version[1] >= 2;
    return [
      ...[MODE.input, 1, MODE.output, 1],
      ...(protocol[1] >= 5 ? [MODE.pullUp, 1] : []),
      ...(pin >= FIRST_ANALOG ? [MODE.analog, 10] : []),
      ...(PWM_PINS.includes(pin) ? [MODE.pwm, 8] : []),
      ...(hasServos ? [MODE.servo, 14, FIRMATA.pingReply, 1] : []),
    ];
  }

  private sysex(data: readonly number[]): void {
    this.send([FIRMATA.startSysex, ...data, FIRMATA.endSysex]);
  }

  private systemReset(): void {
    for (const [pin, state] of this.pins.entries())
      if (!this.deadMan?.guards(pin))
        Object.assign(state, { mode: MODE.input, value: 0, pullUp: false });
    this.deadMan?.revoke();
    this.samplingMs = SAMPLING_MS;
    this.reportedChannels.clear();
    this.reportedPorts.clear();
    this.sampling.set(null);
  }

  private setMode(pin: number, mode: number): void {
    const state = this.pins[pin];
    const isOutput = mode === MODE.pwm || mode === MODE.output || mode === MODE.servo;
    if (!state || (this.deadMan?.guards(pin) && !isOutput)) return;
    const isKept = this.deadMan?.guards(pin) && mode !== MODE.servo && state.mode !== MODE.servo;
    // A servo has no pulses until its first value.
    this.put(pin, mode, isKept ? state.value : mode === MODE.servo ? -1 : 0);
    state.pullUp = mode === MODE.pullUp;
    this.sendPort(pin >> 3);
  }

  private writePort(port: number, mask: number): void {
    for (const [bit, state] of this.pins.slice(8 * port, 8 * port + 8).entries()) {
      const value = (mask >> bit) & 1;
      this.write(8 * port + bit, MODE.output, value);
      if (state.mode === MODE.input && value === 1) state.pullUp = true;
    }
    this.sendPort(port);
  }

  private writeAnalog(pin: number, value: number): void {
    this.write(pin, MODE.pwm, value);
    this.write(pin, MODE.servo, value);
  }

  private write(pin: number, mode: number, value: number): void {
    if (this.pins[pin]?.mode === mode && !this.deadMan?.refuses(pin, value))
      this.put(pin, mode, value);
  }

  private reportAnalog(channel: number, isOn: boolean): void {
    const state = this.pins[FIRST_ANALOG + channel];
    if (!state) return;
    this.reportedChannels[isOn ? 'add' : 'delete'](channel);
    state.mode = MODE.analog;
    this.sampling.set(this.ports.clock.nowMs() + this.samplingMs);
  }

  private sample(): void {
    for (const channel of this.reportedChannels) {
      const sample = Math.round(1023 * clamp(this.volts[channel]! / 5));
      this.send([FIRMATA.analog | channel, ...toSevenBits(sample)]);
    }
    this.sampling.set(this.ports.clock.nowMs() + this.samplingMs);
  }

  private sendPort(port: number): void {
    if (!this.reportedPorts.has(port)) return;
    let mask = 0;
    for (const [bit, { mode, driven, pullUp }] of this.pins
      .slice(8 * port, 8 * port + 8)
      .entries()) {
      const isInput = mode === MODE.input || mode === MODE.pullUp;
      if (isInput && (driven === null ? pullUp : driven === 'high')) mask |= 1 << bit;
    }
    this.send([FIRMATA.digital | port, ...toSevenBits(mask)]);
  }
}

function isComplete(message: readonly number[]): boolean {
  const [command = 0] = message;
  if (command === FIRMATA.startSysex) return message.at(-1) === FIRMATA.endSysex;
  if (command === FIRMATA.reportVersion || command === FIRMATA.systemReset) return true;
  const isReport = command >= REQUEST.reportAnalog && command < FIRMATA.analog;
  return message.length === (isReport ? 2 : 3);
}
