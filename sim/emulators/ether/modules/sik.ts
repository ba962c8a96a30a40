/**
 * Emulates the AT commands of a SiK radio (ArduPilot/SiK, Firmware/radio/at.c and parameters.c).
 * `+++` between one-second silences enters command mode, where each line ends with a carriage
 * return.
 *
 * ATSn= changes a register, AT&W saves the registers, and ATZ restarts the radio with the saved
 * values.
 */
import { bytesOf, textOf } from './text.ts';
import type { Commander, CommanderPorts } from './transparent.ts';

const GUARD_MS = 1000;
/** A longer command makes the radio leave command mode (at.c, AT_CMD_MAXLEN). */
const MAX_COMMAND = 16;
const BANNER = 'SiK 2.2 on HM-TRP';

/** Names and factory values of the registers (parameters.c). */
const REGISTERS: readonly (readonly [name: string, value: number])[] = [
  ['FORMAT', 26],
  ['SERIAL_SPEED', 57],
  ['AIR_SPEED', 64],
  ['NETID', 25],
  ['TXPOWER', 20],
  ['ECC', 0],
  ['MAVLINK', 1],
  ['OPPRESEND', 0],
  ['MIN_FREQ', 433_050],
  ['MAX_FREQ', 434_790],
  ['NUM_CHANNELS', 10],
  ['DUTY_CYCLE', 100],
  ['LBT_RSSI', 0],
  ['MANCHESTER', 0],
  ['RTSCTS', 0],
  ['MAX_WINDOW', 131],
];
const SERIAL_SPEED = 1;

/** The code of a baud rate is the rate in thousands. */
const baudCode = (baud: number): number => Math.floor(baud / 1000);
const BAUDS = new Map(
  [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200].map((baud) => [baudCode(baud), baud]),
);
const FREQUENCY_PLAN: readonly number[] = [2, 3, 8, 9, 10];

type Mode = 'data' | 'guard' | 'command';

export class SikCommander implements Commander {
  private readonly ports: CommanderPorts;
  private registers: number[];
  private kept: number[];
  /** The values in effect: the registers at the last start. */
  private active: number[];
  private mode: Mode = 'data';
  private plusses = 0;
  private lastByteMs = Number.NEGATIVE_INFINITY;
  private line = '';
  /** Counts input bytes, to detect one that arrives during the guard time. */
  private seen = 0;

  constructor(ports: CommanderPorts, baud: number) {
    this.ports = ports;
    this.kept = REGISTERS.map(([, value]) => value);
    if (BAUDS.get(baudCode(baud)) === baud) this.kept[SERIAL_SPEED] = baudCode(baud);
    this.registers = [...this.kept];
    this.active = [...this.kept];
  }

  get baud(): number {
    return BAUDS.get(this.active[SERIAL_SPEED]!)!;
  }

  /** Radios of different networks hop in different orders, and hardly ever meet. */
  get tuning(): string {
    return FREQUENCY_PLAN.map((register) => this.active[register]).join('/');
  }

  get isCommanding(): boolean {
    return this.mode === 'command';
  }

  powerOn(): void {
    this.registers = [...this.kept];
    this.active = [...this.kept];
    this.mode = 'data';
    this.plusses = 0;
    this.line = '';
    this.ports.retuned();
  }

  watch(bytes: Uint8Array): void {
    if (this.mode === 'command') return;
    for (const letter of textOf(bytes)) this.detectEscape(letter);
  }

  command(bytes: Uint8Array): void {
    for (const letter of textOf(bytes)) {
      if (this.mode !== 'command') return;
      this.take(letter);
    }
  }

  private detectEscape(letter: string): void {
    const { nowMs } = this.ports.timeline;
    const wasSilent = nowMs - this.lastByteMs >= GUARD_MS;
    this.lastByteMs = nowMs;
    this.seen += 1;
    this.mode = 'data';
    if (letter !== '+' || (this.plusses === 0 && !wasSilent)) {
      this.plusses = 0;
      return;
    }
    this.plusses += 1;
    if (this.plusses < 3) return;
    this.plusses = 0;
    this.mode = 'guard';
    const { seen } = this;
    this.ports.timeline.at(nowMs + GUARD_MS, () => {
      if (this.mode === 'guard' && this.seen === seen) this.enter();
    });
  }

  private enter(): void {
    this.mode = 'command';
    this.line = '';
    this.say('OK\r\n');
  }

  /** Command mode echoes its input in upper case. */
  private take(letter: string): void {
    if (letter === '\r') {
      this.say('\r\n');
      const { line } = this;
      this.line = '';
      this.run(line);
    } else if (/[ -~]/.test(letter)) {
      if (this.line.length >= MAX_COMMAND) {
        this.leave();
        return;
      }
      this.line += letter.toUpperCase();
      this.say(letter.toUpperCase());
    }
  }

  private run(line: string): void {
    if (!line.startsWith('AT')) return;
    const rest = line.slice(2);
    if (rest === '') this.say('OK\r\n');
    else if (rest === 'O') this.leave();
    else if (rest === 'Z') this.powerOn();
    else if (rest === 'I' || rest === 'I0') this.say(`${BANNER}\r\n`);
    else if (rest === 'I5') this.say(this.listed());
    else this.say(`${this.changedBy(rest) ?? 'ERROR'}\r\n`);
  }

  private leave(): void {
    this.mode = 'data';
    this.lastByteMs = this.ports.timeline.nowMs;
  }

  private listed(): string {
    const lines = REGISTERS.map(
      ([name], register) => `S${register}: ${name}=${this.registers[register]}\r\n`,
    );
    return lines.join('');
  }

  private changedBy(command: string): string | null {
    if (command === '&W') {
      this.kept = [...this.registers];
      return 'OK';
    }
    if (command === '&F') {
      this.registers = REGISTERS.map(([, value]) => value);
      return 'OK';
    }
    const match = /^S(\d{1,3})(?:(\?)|=(\d{1,9}))$/.exec(command);
    const register = Number(match?.[1] ?? Number.NaN);
    if (match === null || register >= REGISTERS.length) return null;
    if (match[2] !== undefined) return String(this.registers[register]);
    const value = Number(match[3]);
    const isAllowed = register === SERIAL_SPEED ? BAUDS.has(value) : register > 0;
    if (!isAllowed) return null;
    this.registers[register] = value;
    return 'OK';
  }

  private say(text: string): void {
    this.ports.toHost(bytesOf(text));
  }
}
