/**
 * The interface between the ether and an emulated radio module, which exchanges bytes with its host
 * and packets with the air. modules/make.ts lists the implementations.
 */

import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import type { UnsentReason } from '../../air/transmission.ts';

/** One transmission, as the module hands it to the air. */
export interface Packet {
  /** The bytes as sent. A receiver may get a corrupted copy. */
  readonly bytes: Uint8Array;
  /** Modules of another network receive the packet but discard it. */
  readonly network: number;
  /** The sender's and the recipient's addresses. Families without addresses use 0. */
  readonly source: number;
  readonly destination: number;
}

/** The environment of one module. */
export interface ModulePorts {
  readonly timeline: Timeline;
  /** Sends bytes to the computer at the speed of the UART. */
  toHost(bytes: Uint8Array): void;
  /** Transmits one packet. `onOver` or `onUnsent` is called with it later. */
  transmit(packet: Packet): void;
  /** Called after `tuning` has changed. */
  retuned(): void;
  /** When the last byte that the computer has written so far will have arrived. */
  hostSilentAtMs(): number;
}

export interface RadioModule {
  /** The UART's baud rate, which a command may change. */
  readonly baud: number;
  /** Modules with different tunings neither hear nor disturb each other. */
  readonly tuning: string;
  /** Powers the module on. Unsaved settings are lost. */
  powerOn(): void;
  /** Bytes from the computer have arrived over the UART. */
  onHostBytes(bytes: Uint8Array): void;
  /** A packet with the same tuning was received, at `powerDbm`. `bytes` may be corrupted. */
  onHear(bytes: Uint8Array, packet: Packet, powerDbm: number): void;
  /** The packet's transmission has ended. */
  onOver(packet: Packet): void;
  /** The packet was dropped before transmission. */
  onUnsent(packet: Packet, reason: UnsentReason): void;
  /** Noise on the channel. Only a module without a checksum outputs it. */
  onNoise(bytes: Uint8Array): void;
}

/** A transparent modem ends a packet after this many byte times of silence (E32 manual, 6.2). */
export const SILENCE_BYTES = 3;

/** A baud rate at which bytes take no time. */
const AT_ONCE = Number.POSITIVE_INFINITY;

/**
 * Adapts a radio profile for emulated modules, by removing the delays that they model themselves.
 * Packets reach the air after the emulated UART, so the profile must not count the UART or the
 * driver's framing again. There is no size limit, because modules enforce their own and the jammer
 * has none.
 */
export function moduleAir(profile: SharedProfile, isTransparent: boolean): SharedProfile {
  const { uart, settleMs } = profile;
  const silenceMs = isTransparent ? (SILENCE_BYTES * 10_000) / uart.bitsPerSecond : 0;
  return {
    ...profile,
    mtuBytes: Number.POSITIVE_INFINITY,
    settleMs: Math.max(0, settleMs - silenceMs),
    uart: { ...uart, bitsPerSecond: AT_ONCE, framingBytes: 0, framingOnAir: false },
  };
}

/** The longest packet of a transparent modem, including the driver's framing. */
export function packetBytesOf({ mtuBytes, uart }: SharedProfile): number {
  return mtuBytes + (uart.framingOnAir ? uart.framingBytes : 0);
}
