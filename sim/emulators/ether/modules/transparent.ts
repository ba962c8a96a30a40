/**
 * Emulates transparent modems, which transmit their input and output what they receive: HC-12, E22,
 * E32, SiK and ESP-NOW bridges.
 *
 * Some accept commands on the same UART. A `Commander` (sik.ts) watches the input before
 * it is split into packets, and consumes it in command mode.
 */
import { uartMs } from '../../../../src/radio/airtime.ts';
import { type ModulePorts, type Packet, type RadioModule, SILENCE_BYTES } from '../module.ts';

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
  private readonly packetBytes: number;
  private waiting: number[] = [];

  constructor({ ports, packetBytes, commander }: TransparentOptions) {
    this.ports = ports;
    this.commander = commander;
    this.packetBytes = packetBytes;
  }

  get baud(): number {
    return this.commander.baud;
  }

  get tuning(): string {
    return this.commander.tuning;
  }

  powerOn(): void {
    this.waiting = [];
    this.commander.powerOn();
  }

  /**
   * Splits the input into packets: after about three byte times of silence (E32 manual, 6.2), or
   * when a packet is full. A single short write therefore becomes one packet.
   */
  onHostBytes(bytes: Uint8Array): void {
    this.commander.watch(bytes);
    for (const byte of bytes) if (this.waiting.push(byte) === this.packetBytes) this.flush();
    if (this.waiting.length > 0) this.listen();
  }

  onHear(bytes: Uint8Array): void {
    if (!this.commander.isCommanding) this.ports.toHost(bytes);
  }

  onOver(): void {}

  onUnsent(): void {}

  onNoise(bytes: Uint8Array): void {
    this.onHear(bytes);
  }

  /** Ends the packet as soon as the UART has been silent for long enough. */
  private listen(): void {
    const { ports } = this;
    const { timeline } = ports;
    const silentMs = uartMs(this.baud, SILENCE_BYTES);
    timeline.at(ports.hostSilentAtMs() + silentMs, () => {
      if (this.waiting.length === 0) return;
      // More bytes may have been written meanwhile, and still be in transit on the UART.
      if (ports.hostSilentAtMs() + silentMs > timeline.nowMs) this.listen();
      else this.flush();
    });
  }

  private flush(): void {
    const bytes = Uint8Array.from(this.waiting.splice(0));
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
