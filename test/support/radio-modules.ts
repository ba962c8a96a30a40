/**
 * Radio modules in memory, as their manuals describe them, with switches for their faults. They share
 * no code with the emulators of `roost ether`, so that a misreading is not made twice.
 */

import type { OutputLine } from '../../firmware/radio/serial/port.ts';

/** A module, from the side of its wires. */
export interface FakeModule {
  /** Speed of its UART: at another one both sides hear garbage. */
  baud: number;
  /** Gives bytes to the computer; set by the port. */
  toHost: (bytes: Uint8Array) => void;
  hear(bytes: Uint8Array): void;
  /** LOW (asserted) or HIGH levels of the lines that the computer drives. */
  level?(line: OutputLine, isLow: boolean): void;
  /** Whether AUX is low. */
  auxIsLow?(): boolean;
}

/** A channel: what one module transmits, all others receive soon. */
export class FakeEther {
  private readonly listeners = new Set<(packet: Uint8Array) => void>();

  /** Returns the function that transmits from this listener's place. */
  join(listener: (packet: Uint8Array) => void): (packet: Uint8Array) => void {
    this.listeners.add(listener);
    return (packet) => {
      for (const other of this.listeners)
        if (other !== listener) queueMicrotask(() => other(packet));
    };
  }
}

const latin = (bytes: Uint8Array) => String.fromCharCode(...bytes);
export const ascii = (text: string) => Uint8Array.from(Buffer.from(text, 'latin1'));

/** Nothing but the air. */
export class FakePlain implements FakeModule {
  baud = 9600;
  toHost: (bytes: Uint8Array) => void = () => {};
  /** Bridges may give back what they are given. */
  hasEcho = false;
  private readonly transmit: (packet: Uint8Array) => void;

  constructor(ether = new FakeEther()) {
    this.transmit = ether.join((packet) => this.fromAir(packet));
  }

  protected fromAir(packet: Uint8Array): void {
    this.toHost(packet);
  }

  protected toAir(bytes: Uint8Array): void {
    this.transmit(bytes.slice());
    if (this.hasEcho) this.toHost(bytes);
  }

  hear(bytes: Uint8Array): void {
    this.toAir(bytes);
  }
}

/** An HC-12: AT commands while SET, on the line given, is low (manual v2.4). */
export class FakeHc12 extends FakePlain {
  settings = { mode: 'FU3', baud: 9600, channel: '001', power: 8 };
  /** Commands that it answers with ERROR. */
  refuses: RegExp | null = null;
  /** As if TX were not wired. */
  isMute = false;
  readonly commands: string[] = [];
  /** As some versions answer. */
  saysRc = false;
  private readonly setLine: OutputLine;
  private isSetting = false;

  constructor(setLine: OutputLine = 'rts', ether?: FakeEther) {
    super(ether);
    this.setLine = setLine;
  }

  level(line: OutputLine, isLow: boolean): void {
    if (line !== this.setLine) return;
    // A new speed holds when it is back in operation.
    if (this.isSetting && !isLow) this.baud = this.settings.baud;
    this.isSetting = isLow;
  }

  override hear(bytes: Uint8Array): void {
    if (!this.isSetting) {
      super.hear(bytes);
      return;
    }
    const command = latin(bytes).trim();
    this.commands.push(command);
    if (!this.isMute) this.toHost(ascii(`${this.answer(command)}\r\n`));
  }

  private answer(command: string): string {
    const { settings } = this;
    if (this.refuses?.test(command)) return 'ERROR';
    if (command === 'AT') return 'OK';
    if (command === 'AT+RX') {
      const dbm = settings.power * 3 - 4;
      const power = `OK+RP:${dbm < 0 ? '-' : '+'}${String(Math.abs(dbm)).padStart(2, '0')}dBm`;
      const channel = `${this.saysRc ? 'RC' : 'C'}${settings.channel}`;
      return `OK+${settings.mode}\r\nOK+B${settings.baud}\r\nOK+${channel}\r\n${power}`;
    }
    const set = /^AT\+(FU[1-4]|B\d+|C\d{3}|P[1-8])$/.exec(command)?.[1];
    if (set === undefined) return 'ERROR';
    if (set.startsWith('FU')) settings.mode = set;
    else if (set.startsWith('B')) settings.baud = Number(set.slice(1));
    else if (set.startsWith('C')) settings.channel = set.slice(1);
    else settings.power = Number(set.slice(1));
    return `OK+${set}`;
  }
}

/** An E22 (M1 on the line) or an E32 (M0 and M1 on it): registers at 9600 baud while it is high. */
export class FakeEbyte extends FakePlain {
  registers: number[];
  isMute = false;
  /** It answers, and changes nothing. */
  isReadOnly = false;
  writes = 0;
  isBusy = false;
  private readonly kind: 'e22' | 'e32';
  private readonly setLine: OutputLine;
  private readonly ownBaud = () => {
    const codes = [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200];
    return this.kind === 'e22'
      ? codes[this.registers[3]! >> 5]!
      : codes[(this.registers[2]! >> 3) & 7]!;
  };

  constructor(kind: 'e22' | 'e32', setLine: OutputLine = 'rts', ether?: FakeEther) {
    super(ether);
    this.kind = kind;
    this.setLine = setLine;
    // The defaults of the manuals.
    this.registers = kind === 'e22' ? [0, 0, 0, 0x62, 0, 0x17, 0] : [0, 0, 0x1a, 0x17, 0x44];
  }

  private isSetting = false;

  level(line: OutputLine, isLow: boolean): void {
    if (line !== this.setLine) return;
    this.isSetting = !isLow;
    this.baud = this.isSetting ? 9600 : this.ownBaud();
  }

  auxIsLow(): boolean {
    return this.isBusy;
  }

  override hear(bytes: Uint8Array): void {
    if (!this.isSetting) {
      super.hear(bytes);
      return;
    }
    const answer = this.kind === 'e22' ? this.e22(bytes) : this.e32(bytes);
    if (!this.isMute) this.toHost(Uint8Array.from(answer));
  }

  private e22(bytes: Uint8Array): number[] {
    const [head, from = 0, count = 0, ...values] = bytes;
    if (head === 0xc0 && values.length === count) {
      this.writes += 1;
      if (!this.isReadOnly) this.registers.splice(from, count, ...values);
    } else if (head !== 0xc1 || values.length > 0) return [0xff, 0xff, 0xff];
    return [0xc1, from, count, ...this.registers.slice(from, from + count)];
  }

  private e32(bytes: Uint8Array): number[] {
    if (bytes[0] === 0xc0 && bytes.length === 6) {
      this.writes += 1;
      if (!this.isReadOnly) this.registers = [...bytes.slice(1)];
      return [...ascii('OK\r\n')]; // as early versions say it
    }
    return [0xc0, ...this.registers];
  }
}

/** A SiK radio: AT commands in the stream, after +++ between silences of a second. */
export class FakeSik extends FakePlain {
  readonly parameters = new Map([
    [1, '57'],
    [2, '64'],
    [3, '25'],
    [4, '20'],
    [6, '1'],
  ]);
  readonly commands: string[] = [];
  restarts = 0;
  isCommanded = false;
  private readonly nowMs: () => number;
  private readonly after: (ms: number, act: () => void) => void;
  /** As if something had just been sent to it. */
  private lastMs: number;
  private typed = '';

  constructor(nowMs: () => number, after: (ms: number, act: () => void) => void) {
    super();
    this.baud = 57_600;
    this.nowMs = nowMs;
    this.lastMs = nowMs();
    this.after = after;
  }

  override hear(bytes: Uint8Array): void {
    const sinceMs = this.nowMs() - this.lastMs;
    this.lastMs = this.nowMs();
    if (this.isCommanded) this.type(latin(bytes));
    else if (latin(bytes) === '+++' && sinceMs >= 1000) {
      this.after(1000, () => {
        if (this.nowMs() - this.lastMs < 1000) return;
        this.isCommanded = true;
        this.toHost(ascii('OK\r\n'));
      });
    } else super.hear(bytes);
  }

  private type(text: string): void {
    this.typed += text;
    const end = this.typed.indexOf('\r');
    if (end === -1) return;
    const command = this.typed.slice(0, end).trim();
    this.typed = '';
    if (command === '') return;
    this.commands.push(command);
    const answer = this.answer(command);
    // It echoes what is typed.
    this.toHost(ascii(`${command}\r\n${answer === null ? '' : `${answer}\r\n`}`));
  }

  private answer(command: string): string | null {
    const asked = /^ATS(\d+)\?$/.exec(command);
    if (asked) return this.parameters.get(Number(asked[1])) ?? 'ERROR';
    const set = /^ATS(\d+)=(\d+)$/.exec(command);
    if (set) {
      if (Number(set[1]) === 4 && Number(set[2]) > 20) return 'ERROR';
      this.parameters.set(Number(set[1]), set[2]!);
      return 'OK';
    }
    if (command === 'ATO' || command === 'ATZ') {
      this.isCommanded = false;
      if (command === 'ATZ') this.restarts += 1;
      return null;
    }
    return command === 'AT' || command === 'AT&W' ? 'OK' : 'ERROR';
  }
}

/** A RYLR998: commands in lines; +OK when a frame has been sent. */
export class FakeReyax extends FakePlain {
  override baud = 115_200;
  readonly settings = new Map([
    ['ADDRESS', '0'],
    ['NETWORKID', '18'],
    ['BAND', '915000000'],
    ['PARAMETER', '9,7,1,12'],
    ['CRFOP', '22'],
  ]);
  readonly commands: string[] = [];
  /** What it answers to commands that fit, in place of doing them. */
  refusal: { readonly to: RegExp; readonly answer: string | null } | null = null;
  private typed = '';

  protected override fromAir(packet: Uint8Array): void {
    this.toHost(ascii(`+RCV=0,${packet.length},${latin(packet)},-42,11\r\n`));
  }

  override hear(bytes: Uint8Array): void {
    this.typed += latin(bytes);
    for (let end = this.typed.indexOf('\n'); end !== -1; end = this.typed.indexOf('\n')) {
      const command = this.typed.slice(0, end).replace(/\r$/, '');
      this.typed = this.typed.slice(end + 1);
      this.commands.push(command);
      const { refusal } = this;
      const answer = refusal?.to.test(command) ? refusal.answer : this.answer(command);
      if (answer !== null) this.toHost(ascii(`${answer}\r\n`));
    }
  }

  private answer(command: string): string {
    if (!command.startsWith('AT')) return '+ERR=2';
    if (command === 'AT') return '+OK';
    const sent = /^AT\+SEND=0,(\d+),(.*)$/s.exec(command);
    if (sent) {
      if (Number(sent[1]) > 240) return '+ERR=13';
      if (Number(sent[1]) !== sent[2]!.length) return '+ERR=5';
      this.toAir(ascii(sent[2]!));
      return '+OK';
    }
    const [, name = '', asks, value = ''] = /^AT\+([A-Z]+)(\?)?=?(.*)$/.exec(command) ?? [];
    if (!this.settings.has(name)) return '+ERR=4';
    if (asks) return `+${name}=${this.settings.get(name)}`;
    this.settings.set(name, value);
    return '+OK';
  }
}

/** An XBee with 802.15.4 firmware. Frames are taken apart here anew, so that a mistake isn't made twice. */
export class FakeXbee extends FakePlain {
  /** 0: typed commands, 1: frames without escapes, 2: with them. */
  apiMode: number;
  readonly settings = new Map<string, number>([
    ['CH', 0x0c],
    ['ID', 0x3332],
    ['MY', 0],
    ['PL', 4],
    ['BD', 3],
  ]);
  /** Names that it was asked to change, in order. */
  readonly changed: string[] = [];
  refuses: string | null = null;
  /** Status of transmissions, or null for none. */
  status: number | null = 0;
  /** Newer firmware receives with other frames. */
  receives: 0x80 | 0x81 | 0x90 = 0x81;
  private isTyped = false;

  constructor(ether?: FakeEther, apiMode = 2) {
    super(ether);
    this.apiMode = apiMode;
  }

  protected override fromAir(packet: Uint8Array): void {
    const heads = {
      128: [0x80, 0, 0x13, 0xa2, 0, 1, 2, 3, 4, 0x28, 0x02],
      129: [0x81, 0x00, 0x00, 0x28, 0x02],
      144: [0x90, 0, 0x13, 0xa2, 0, 1, 2, 3, 4, 0, 0, 0x02],
    };
    this.sendFrame([...heads[this.receives], ...packet]);
  }

  sendFrame(data: readonly number[]): void {
    const sum = data.reduce((total, byte) => total + byte, 0) % 256;
    const plain = [data.length >> 8, data.length % 256, ...data, 255 - sum];
    const escaped = plain.flatMap((byte) =>
      this.apiMode === 2 && [0x7e, 0x7d, 0x11, 0x13].includes(byte) ? [0x7d, byte ^ 0x20] : [byte],
    );
    this.toHost(Uint8Array.from([0x7e, ...escaped]));
  }

  override hear(bytes: Uint8Array): void {
    if (this.apiMode === 0) {
      this.type(latin(bytes));
      return;
    }
    if (bytes[0] !== 0x7e) return;
    const plain: number[] = [];
    for (let i = 1; i < bytes.length; i++) {
      if (bytes[i] === 0x7d && this.apiMode === 2) {
        i += 1;
        plain.push(bytes[i]! ^ 0x20);
      } else plain.push(bytes[i]!);
    }
    const length = plain[0]! * 256 + plain[1]!;
    const data = plain.slice(2, 2 + length);
    const sum = plain.slice(2).reduce((total, byte) => total + byte, 0) % 256;
    if (plain.length === length + 3 && sum === 255) this.obey(data);
  }

  private type(text: string): void {
    if (text === '+++') this.isTyped = true;
    else if (!this.isTyped) return;
    else if (text === 'ATAP2\r') this.changed.push('AP');
    else if (text === 'ATCN\r') this.apiMode = 2;
    this.toHost(ascii('OK\r'));
  }

  private obey(data: readonly number[]): void {
    const [type, id, ...rest] = data;
    if (type === 0x01) {
      this.toAir(Uint8Array.from(rest.slice(3)));
      if (this.status !== null) this.sendFrame([0x89, id!, this.status]);
    } else if (type === 0x08) this.obeyCommand(id!, rest);
  }

  private obeyCommand(id: number, [first, second, ...value]: readonly number[]): void {
    const name = String.fromCharCode(first!, second!);
    const answer = (status: number, values: readonly number[] = []) =>
      this.sendFrame([0x88, id, first!, second!, status, ...values]);
    if (name === this.refuses && value.length > 0) answer(3);
    else if (name === 'AP') {
      if (value.length > 0) {
        this.changed.push(name);
        answer(0);
        this.apiMode = value[0]!;
      } else answer(0, [this.apiMode]);
    } else if (!this.settings.has(name)) answer(2);
    else if (value.length === 0) {
      const number = this.settings.get(name)!;
      answer(0, [number >> 8, number & 0xff]);
    } else {
      this.changed.push(name);
      const number = value.reduce((sum, byte) => sum * 256 + byte, 0);
      this.settings.set(name, number);
      answer(0);
      if (name === 'BD')
        this.baud = [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200][number]!;
    }
  }
}
