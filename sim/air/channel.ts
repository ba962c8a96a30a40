/**
 * A channel that all stations share. Modems transmit with or without listening first, and
 * reception.ts decides what each receiver gets from overlapping signals.
 */

import { uartMs } from '../../src/radio/airtime.ts';
import { DutyCycle } from '../../src/radio/duty-cycle.ts';
import { frameUartMs, type SharedProfile } from '../../src/radio/profile.ts';
import type { CopyDelivery } from './copies.ts';
import type { AirPorts } from './decisions.ts';
import { type Links, milliwatts } from './links.ts';
import { type Flight, MARK, MARK_REASONS, Reception } from './reception.ts';
import type { Sending, Transmission, UnsentReason } from './transmission.ts';
import { type ChannelPort, Transmitter } from './transmitter.ts';

interface ChannelOptions extends AirPorts {
  readonly profile: SharedProfile;
  readonly links: Links;
  readonly copies: CopyDelivery;
}

export class Channel implements ChannelPort {
  private readonly options: ChannelOptions;
  private readonly reception: Reception;
  /** By station: when the UART of its modem has passed on all received frames. */
  private readonly drainedMs: Float64Array;
  /** The time that a UART needs for a full receive buffer. */
  private readonly roomMs: number;
  readonly dutyCycle: DutyCycle | null;
  private readonly transmitters: readonly Transmitter[];
  /** By station: its current transmission. */
  private readonly onAir: (Flight | null)[];
  /** By station: time of the last power loss, which emptied its modem. */
  private readonly downMs: Float64Array;

  constructor(options: ChannelOptions) {
    const { profile, stations, timeline, decisions, links } = options;
    const { uart } = profile;
    this.options = options;
    this.reception = new Reception(stations, links, milliwatts(profile.captureDb), profile.syncMs);
    this.drainedMs = new Float64Array(stations);
    this.roomMs = uartMs(uart.bitsPerSecond, uart.bufferBytes);
    this.dutyCycle = profile.dutyCycle ? new DutyCycle(stations, profile.dutyCycle) : null;
    const { dutyCycle } = this;
    this.transmitters = Array.from(
      { length: stations },
      (_, station) =>
        new Transmitter({ station, profile, timeline, decisions, dutyCycle, channel: this }),
    );
    this.onAir = Array.from({ length: stations }, () => null);
    this.downMs = new Float64Array(stations).fill(Number.NEGATIVE_INFINITY);
  }

  send(sending: Sending): void {
    this.transmitters[sending.from]!.offer(sending);
  }

  powerMw(station: number): number {
    return this.reception.powerMw(station);
  }

  begin(sending: Sending): void {
    this.onAir[sending.from] = this.reception.begin(sending);
    this.options.timeline.at(sending.endMs, () => this.end(sending));
  }

  unsent({ from, bytes }: Sending, reason: UnsentReason): void {
    this.options.listener.onUnsent(from, bytes, reason);
  }

  stationDown(station: number): void {
    const { timeline } = this.options;
    const flight = this.onAir[station]!;
    if (flight !== null) {
      (flight.transmission as Sending).endMs = timeline.nowMs;
      this.onAir[station] = null;
      this.reception.breakOff(flight);
    }
    this.downMs[station] = timeline.nowMs;
    this.reception.forget(station);
    this.drainedMs[station] = 0;
    this.transmitters[station]!.powerOff();
    if (flight !== null) {
      this.reportLosses(flight);
      this.reception.release(flight);
    }
  }

  private end(sending: Sending): void {
    const flight = this.onAir[sending.from]!;
    if (flight?.transmission !== sending) return; // broken off meanwhile
    this.onAir[sending.from] = null;
    this.reception.end(flight);
    this.handOver(flight);
    this.transmitters[sending.from]!.finished();
    this.reportLosses(flight);
  }

  /**
   * Passes the frame over each receiver's UART, which may be slower than the air and has a limited
   * buffer. One event serves all receivers whose UART is free.
   */
  private handOver(flight: Flight): void {
    const { profile, stations, timeline } = this.options;
    const { marks, transmission } = flight;
    const { endMs } = transmission;
    const durationMs = frameUartMs(profile, transmission.bytes.length);
    for (let to = 0; to < stations; to += 1) {
      if (marks[to] !== MARK.heard) continue;
      const handedMs = Math.max(endMs, this.drainedMs[to]!) + durationMs;
      if (handedMs - endMs > this.roomMs) {
        marks[to] = MARK.overrun;
        continue;
      }
      this.drainedMs[to] = handedMs;
      if (handedMs > endMs + durationMs) {
        marks[to] = MARK.later;
        timeline.at(handedMs, () => this.deliverLate(to, transmission));
      }
    }
    timeline.at(endMs + durationMs, () => this.deliver(flight));
  }

  private deliver(flight: Flight): void {
    const { copies, listener, stations } = this.options;
    const { marks, transmission } = flight;
    const { bytes, endMs } = transmission;
    const isSafe = copies.canBypass();
    for (let to = 0; to < stations; to += 1) {
      if (marks[to] !== MARK.heard) continue;
      if (endMs < this.downMs[to]!) listener.onLost(to, transmission, 'deaf');
      else if (isSafe) listener.onHear(to, bytes, transmission);
      else copies.deliver(to, transmission);
    }
    this.reception.release(flight);
  }

  private deliverLate(to: number, transmission: Transmission): void {
    const { copies, listener } = this.options;
    if (transmission.endMs < this.downMs[to]!) listener.onLost(to, transmission, 'deaf');
    else copies.deliver(to, transmission);
  }

  private reportLosses({ marks, transmission }: Flight): void {
    const { listener, stations } = this.options;
    for (let to = 0; to < stations; to += 1) {
      const reason = MARK_REASONS[marks[to]!]!;
      if (reason !== null) listener.onLost(to, transmission, reason);
    }
  }
}
