/**
 * Emulates transparent modems, which transmit their input and output what they receive: HC-12, E22,
 * E32, SiK and ESP-NOW bridges.
 *
 * Some accept commands on the same UART. A `Commander` (hc12.ts, sik.ts) watches the input before
 * it is split into packets, and consumes it in command mode.
 */
import { uartMs } from '../../../../src/radio/airtime.ts';
import type { ModulePorts, Packet, RadioModule } from '../module.ts';
import { SILENCE_BYTES } from '../module-air.ts';

/** A modem's settings, and the command interpreter that changes them. */
export interface Commander {
  readonly baud: number;
  readonly tuning: string;
  readonly isCommanding: boolean;
  powerOn(): void;
  /** Sees all bytes from the computer, including those that are transmitted. */
  watch(bytes: Uint8Array): void;
  /** Handles one packet of input in command mode. */
  command(bytes: Uint8Array): void;
}

export interface CommanderPorts extends Pick<ModulePorts, 'timeline' | 'toHost' | 'retuned'> {}

interface TransparentOptions {
  readonly ports: ModulePorts;
  readonly packetBytes: number;
  readonly commander: Commander;
}

export class TransparentModule implements RadioModule {
  private readonly ports: ModulePorts;
  private readonly commander: Commander;
  private readonly packetiser: Packetiser;

  constructor({ ports, packetBytes, commander }: TransparentOptions) {
    this.ports = ports;
    this.commander = commander;
    this.packetiser = new Packetiser({
      ports,
      packetBytes,
      baud: () => commander.baud,
      onPacket: (bytes) => this.onPacket(bytes),
    });
  }

  get baud(): number {
    return this.commander.baud;
  }

  get tuning(): string {
    return this.commander.tuning;
  }

  powerOn(): void {
    this.packetiser.clear();
    this.commander.powerOn();
  }

  onHostBytes(bytes: Uint8Array): void {
    this.commander.watch(bytes);
    this.packetiser.push(bytes);
  }

  onHear(bytes: Uint8Array): void {
    if (!this.commander.isCommanding) this.ports.toHost(bytes);
  }

  onOver(): void {}

  onUnsent(): void {}

  onNoise(bytes: Uint8Array): void {
    this.onHear(bytes);
  }

  private onPacket(bytes: Uint8Array): void {
    if (this.commander.isCommanding) this.commander.command(bytes);
    else this.ports.transmit({ bytes, network: 0, source: 0, destination: 0 } satisfies Packet);
  }
}

/** A modem without commands, as if configured by hand. */
export function plainCommander(baud: number): Commander {
  return {
    baud,
    tuning: 'plain',
    isCommanding: false,
    powerOn() {},
    watch() {},
    command() {},
  };
}

interface PacketiserOptions {
  readonly ports: Pick<ModulePorts, 'timeline' | 'hostSilentAtMs'>;
  readonly packetBytes: number;
  /** The UART's baud rate, read for each packet. */
  readonly baud: () => number;
  readonly onPacket: (bytes: Uint8Array) => void;
}

/**
 * Splits a transparent modem's input into packets: after about three byte times of silence (E32
 * manual, 6.2), or when a packet is full. A single short write therefore becomes one packet.
 */
class Packetiser {
  private readonly options: PacketiserOptions;
  private waiting: number[] = [];

  constructor(options: PacketiserOptions) {
    this.options = options;
  }

  push(bytes: Uint8Array): void {
    const { packetBytes } = this.options;
    for (const byte of bytes) {
      this.waiting.push(byte);
      if (this.waiting.length === packetBytes) this.flush();
    }
    if (this.waiting.length > 0) this.listen();
  }

  /** Drops the buffered bytes. */
  clear(): void {
    this.waiting = [];
  }

  /** Ends the packet as soon as the UART has been silent for long enough. */
  private listen(): void {
    const { ports, baud } = this.options;
    const { timeline } = ports;
    const silentMs = uartMs(baud(), SILENCE_BYTES);
    timeline.at(ports.hostSilentAtMs() + silentMs, () => {
      if (this.waiting.length === 0) return;
      // More bytes may have been written meanwhile, and still be in transit on the UART.
      if (ports.hostSilentAtMs() + silentMs > timeline.nowMs) this.listen();
      else this.flush();
    });
  }

  private flush(): void {
    const bytes = Uint8Array.from(this.waiting);
    this.waiting = [];
    this.options.onPacket(bytes);
  }
}
