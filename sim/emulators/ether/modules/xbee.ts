/**
 * Emulates a Digi XBee S2C with 802.15.4 firmware in API mode 2 (XBee/XBee-PRO S2C 802.15.4 RF
 * Module User Guide, "Frame descriptions"): transmit requests and their status, received packets,
 * AT commands and modem status.
 *
 * Settings are lost with the power unless WR saves them. Receivers never acknowledge: status 0
 * means that the packet was transmitted, as for a real module's broadcasts.
 */
import type { UnsentReason } from '../../../air/transmission.ts';
import type { ModulePorts, Packet, RadioModule } from '../module.ts';
import { bytesOf, textOf } from './text.ts';
import { ApiFrameReader, apiFrame } from './xbee-frame.ts';

const FRAME = {
  transmit64: 0x00,
  transmit16: 0x01,
  command: 0x08,
  queuedCommand: 0x09,
  transmit: 0x10,
  received64: 0x80,
  received16: 0x81,
  commandResponse: 0x88,
  transmitStatus: 0x89,
  modemStatus: 0x8a,
  extendedStatus: 0x8b,
  received: 0x90,
} as const;

const MODEM = { hardwareReset: 0x00, watchdogReset: 0x01 } as const;
const COMMAND = { ok: 0, invalidCommand: 2, invalidParameter: 3 } as const;
const DELIVERY = {
  success: 0x00,
  busy: 0x02,
  failed: 0x04,
  noBuffers: 0x32,
  tooLong: 0x74,
} as const;

const UNSENT_STATUS: Readonly<Record<UnsentReason, number>> = {
  'channel-busy': DELIVERY.busy,
  'queue-full': DELIVERY.noBuffers,
  'too-long': DELIVERY.tooLong,
  'duty-cycle': DELIVERY.failed,
  'power-off': DELIVERY.failed,
};

const BROADCAST = 0xffff;
/** The 16-bit address of a module that has none. */
const NO_ADDRESS = 0xfffe;
const MAX_DATA_BYTES = 110;
/** The limit of pending requests. The air's own queue fills up earlier. */
const MAX_PENDING = 32;
/** Receive options, bit 1: it was a broadcast. */
const WAS_BROADCAST = 0x02;

interface Pending {
  readonly packet: Packet;
  readonly frameId: number;
  readonly isExtended: boolean;
}

export class XbeeModule implements RadioModule {
  private readonly ports: ModulePorts;
  private readonly reader = new ApiFrameReader();
  private registers: Registers;
  private kept: Registers;
  private pending: Pending[] = [];

  /** `serial` is the lower half of the serial number, which forms the 64-bit address. */
  constructor(ports: ModulePorts, serial: number, baud = 9600) {
    this.ports = ports;
    this.kept = { ...factoryRegisters(serial), BD: codeOf(baud) };
    this.registers = { ...this.kept };
  }

  get baud(): number {
    return baudOf(this.registers);
  }

  get tuning(): string {
    return `channel ${this.registers.CH}`;
  }

  powerOn(): void {
    this.restart(MODEM.hardwareReset);
  }

  onHostBytes(bytes: Uint8Array): void {
    this.reader.push(bytes, (data) => this.run(data));
  }

  onHear(bytes: Uint8Array, packet: Packet, powerDbm: number): void {
    const { ID, MY, SL } = this.registers;
    if (packet.network !== ID) return;
    const isBroadcast = packet.destination === BROADCAST;
    const { destination } = packet;
    if (!isBroadcast && destination !== MY && destination !== SL + LONG) return;
    const options = isBroadcast ? WAS_BROADCAST : 0;
    const rssi = Math.min(0xff, Math.max(0, Math.round(-powerDbm)));
    this.sendFrame([...this.receivedHead(packet.source, rssi, options), ...bytes]);
  }

  onOver(packet: Packet): void {
    this.finish(packet, DELIVERY.success);
  }

  onUnsent(packet: Packet, reason: UnsentReason): void {
    this.finish(packet, UNSENT_STATUS[reason]);
  }

  /** The 802.15.4 checksum filters out noise. */
  onNoise(): void {}

  private restart(status: number): void {
    this.reader.clear();
    this.pending = [];
    this.registers = { ...this.kept };
    this.ports.retuned();
    this.sendFrame([FRAME.modemStatus, status]);
  }

  private run(data: Uint8Array): void {
    switch (data[0]) {
      case FRAME.command:
      case FRAME.queuedCommand:
        if (data.length >= 4) this.command(data[1]!, textOf(data.subarray(2, 4)), data.subarray(4));
        return;
      case FRAME.transmit16:
        if (data.length >= 5) this.transmit(data[1]!, word(data, 2), data.subarray(5), false);
        return;
      case FRAME.transmit64:
        if (data.length >= 11) this.transmit(data[1]!, longAt(data, 2), data.subarray(11), false);
        return;
      case FRAME.transmit: {
        if (data.length < 14) return;
        const long = longAt(data, 2);
        const short = word(data, 10);
        const to = short === NO_ADDRESS || long === BROADCAST ? long : short;
        this.transmit(data[1]!, to, data.subarray(14), true);
        return;
      }
    }
  }

  private transmit(
    frameId: number,
    destination: number,
    data: Uint8Array,
    isExtended: boolean,
  ): void {
    const { ID, MY, SL } = this.registers;
    const source = MY < NO_ADDRESS ? MY : SL + LONG;
    const packet: Packet = { bytes: data.slice(), network: ID, source, destination };
    const request = { packet, frameId, isExtended };
    if (data.length > MAX_DATA_BYTES) this.status(request, DELIVERY.tooLong);
    else if (this.pending.length === MAX_PENDING) this.status(request, DELIVERY.noBuffers);
    else {
      this.pending.push(request);
      this.ports.transmit(packet);
    }
  }

  private finish(packet: Packet, status: number): void {
    const index = this.pending.findIndex((pending) => pending.packet === packet);
    if (index < 0) return;
    this.status(this.pending.splice(index, 1)[0]!, status);
  }

  private status({ frameId, isExtended }: Pending, status: number): void {
    if (frameId === 0) return;
    if (isExtended) {
      const [high, low] = [NO_ADDRESS >> 8, NO_ADDRESS & 0xff];
      this.sendFrame([FRAME.extendedStatus, frameId, high, low, 0, status, 0]);
    } else this.sendFrame([FRAME.transmitStatus, frameId, status]);
  }

  private command(frameId: number, name: string, value: Uint8Array): void {
    const answer = (status: number, data: readonly number[] = []) => {
      if (frameId === 0) return;
      this.sendFrame([FRAME.commandResponse, frameId, ...bytesOf(name), status, ...data]);
    };
    if (!isRegister(name)) this.execute(name, answer);
    else if (value.length === 0) answer(COMMAND.ok, valueBytes(name, this.registers[name]));
    else {
      const number = value.reduce((total, byte) => total * 256 + byte, 0);
      const isAllowed = value.length <= 4 && mayBeSet(name, number);
      answer(isAllowed ? COMMAND.ok : COMMAND.invalidParameter);
      if (!isAllowed) return;
      this.registers[name] = number;
      this.ports.retuned();
    }
  }

  private execute(name: string, answer: (status: number) => void): void {
    if (name === 'WR') this.kept = { ...this.registers };
    if (name === 'RE') this.registers = factoryRegisters(this.registers.SL);
    answer(['WR', 'AC', 'RE', 'FR'].includes(name) ? COMMAND.ok : COMMAND.invalidCommand);
    if (name === 'RE') this.ports.retuned();
    if (name === 'FR') this.restart(MODEM.watchdogReset);
  }

  /** AO 0: frame 0x90; otherwise 0x80 or 0x81, by the kind of the sender's address. */
  private receivedHead(source: number, rssi: number, options: number): number[] {
    const isLong = source >= LONG;
    if (this.registers.AO === 0) {
      const short = isLong ? NO_ADDRESS : source;
      const long = isLong ? longBytes(source - LONG) : Array.from({ length: 8 }, () => 0xff);
      return [FRAME.received, ...long, short >> 8, short & 0xff, options];
    }
    if (isLong) return [FRAME.received64, ...longBytes(source - LONG), rssi, options];
    return [FRAME.received16, source >> 8, source & 0xff, rssi, options];
  }

  private sendFrame(data: readonly number[]): void {
    this.ports.toHost(apiFrame(Uint8Array.from(data)));
  }
}

/** Added to the lower half of a 64-bit address, to distinguish it from a 16-bit address. */
const LONG = 2 ** 32;

/** The address in a 64-bit field: broadcast, or a module by its serial number. */
function longAt(data: Uint8Array, at: number): number {
  const high = word(data, at) * 65_536 + word(data, at + 2);
  const low = word(data, at + 4) * 65_536 + word(data, at + 6);
  return high === 0 && low === BROADCAST ? BROADCAST : low + LONG;
}

function longBytes(serial: number): number[] {
  const registers = factoryRegisters(serial);
  return [...valueBytes('SH', registers.SH), ...valueBytes('SL', serial)];
}

function word(data: Uint8Array, at: number): number {
  return (data[at]! << 8) | data[at + 1]!;
}

/**
 * The AT registers of an XBee S2C with 802.15.4 firmware that a driver may use: ranges, widths and
 * factory values (XBee/XBee-PRO S2C 802.15.4 RF Module User Guide, "AT commands").
 */
interface Register {
  /** The size of the value in a reply, in bytes. */
  readonly width: number;
  readonly low: number;
  readonly high: number;
  readonly factory: number;
  readonly isReadOnly?: true;
}

const REGISTERS = {
  CH: { width: 1, low: 0x0b, high: 0x1a, factory: 0x0c },
  ID: { width: 2, low: 0, high: 0xffff, factory: 0x3332 },
  MY: { width: 2, low: 0, high: 0xffff, factory: 0 },
  DH: { width: 4, low: 0, high: 0xffff_ffff, factory: 0 },
  DL: { width: 4, low: 0, high: 0xffff_ffff, factory: 0 },
  SH: { width: 4, low: 0, high: 0xffff_ffff, factory: 0x0013_a200, isReadOnly: true },
  SL: { width: 4, low: 0, high: 0xffff_ffff, factory: 0, isReadOnly: true },
  MM: { width: 1, low: 0, high: 3, factory: 0 },
  RR: { width: 1, low: 0, high: 6, factory: 0 },
  RN: { width: 1, low: 0, high: 5, factory: 0 },
  PL: { width: 1, low: 0, high: 4, factory: 4 },
  CA: { width: 1, low: 0, high: 0x50, factory: 0 },
  BD: { width: 4, low: 0, high: 0x25_0000, factory: 3 },
  /** Starts at 2, because only API mode 2 is emulated. */
  AP: { width: 1, low: 0, high: 2, factory: 2 },
  AO: { width: 1, low: 0, high: 2, factory: 2 },
  CE: { width: 1, low: 0, high: 1, factory: 0 },
  NP: { width: 2, low: 0, high: 0xffff, factory: 110, isReadOnly: true },
  VR: { width: 2, low: 0, high: 0xffff, factory: 0x2003, isReadOnly: true },
  HV: { width: 2, low: 0, high: 0xffff, factory: 0x2e4b, isReadOnly: true },
} as const satisfies Record<string, Register>;

type RegisterName = keyof typeof REGISTERS;
type Registers = Record<RegisterName, number>;

/** The baud rates of BD 0 to 8. A greater value is the rate itself. */
const BAUDS = [1200, 2400, 4800, 9600, 19_200, 38_400, 57_600, 115_200, 230_400] as const;

function isRegister(name: string): name is RegisterName {
  return Object.hasOwn(REGISTERS, name);
}

/** The factory values for the module with this serial number. */
function factoryRegisters(serial: number): Registers {
  const values = Object.entries(REGISTERS).map(([name, { factory }]) => [name, factory]);
  return { ...(Object.fromEntries(values) as Registers), SL: serial };
}

/** Whether a computer may write this value. */
function mayBeSet(name: RegisterName, value: number): boolean {
  const { low, high, isReadOnly }: Register = REGISTERS[name];
  const isSpeed = name !== 'BD' || value < BAUDS.length || value >= 1200;
  return isReadOnly !== true && value >= low && value <= high && isSpeed;
}

/** A register's value as big-endian bytes. */
function valueBytes(name: RegisterName, value: number): number[] {
  const { width } = REGISTERS[name];
  return Array.from(
    { length: width },
    (_, at) => Math.floor(value / 256 ** (width - 1 - at)) & 0xff,
  );
}

/** The baud rate that BD encodes. */
function baudOf({ BD }: Registers): number {
  return BAUDS[BD] ?? BD;
}

/** The value of BD for a baud rate. */
function codeOf(baud: number): number {
  const code = (BAUDS as readonly number[]).indexOf(baud);
  return code < 0 ? baud : code;
}
