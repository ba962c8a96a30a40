/**
 * Splits a transparent modem's input into packets: after about three byte times of silence (E32
 * manual, 6.2), or when a packet is full. A single short write therefore becomes one packet.
 */
import { uartMs } from '../../../../src/radio/airtime.ts';
import type { ModulePorts } from '../module.ts';
import { SILENCE_BYTES } from '../module-air.ts';

export interface PacketiserOptions {
  readonly ports: Pick<ModulePorts, 'timeline' | 'hostSilentAtMs'>;
  readonly packetBytes: number;
  /** The UART's baud rate, read for each packet. */
  readonly baud: () => number;
  readonly onPacket: (bytes: Uint8Array) => void;
}

export class Packetiser {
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
