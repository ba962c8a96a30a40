/**
 * The WAITING and FORECAST frames of robots that compete for a pad. They are hints: a lost or wrong
 * one costs only efficiency.
 */
import {
  type Forecast,
  type Member,
  type Message,
  type PadIndex,
  robotCount,
} from '../../protocol/index.ts';
import type { Phase } from '../status.ts';
import type { Prospect } from './outlook.ts';

/** A hint expires after this many missed repetitions, because its robot may be off. */
export const MISSED = 4;
/** A pad's queue sends at most one hint of each kind in this many slots. */
const SLOTS_PER_HINT = 40;
/** WAITING is repeated after this many beats per robot, so it adds little to the heartbeats. */
const BEATS_PER_ROBOT = 16;
/**
 * A forecast is repeated this often within the battery's life, and within the rest of a charge. In
 * multiples of `settleMs`, it changes too little to report within `min`, and is valid for `valid`.
 */
const FORECAST = { lasts: 16, charge: 2, min: 10, valid: 200, maxMs: 24 * 3_600_000 } as const;
const NEVER = Number.POSITIVE_INFINITY;
const UNKNOWN: Prospect = { lastsMs: null, needsMs: null };

export interface DatedForecast {
  readonly forecast: Forecast;
  readonly atMs: number;
}

export function waitingIntervalMs({ timing, roster }: Member['facts']): number {
  const eachMs = Math.max(SLOTS_PER_HINT * timing.slotMs, BEATS_PER_ROBOT * timing.beatMs);
  return robotCount(roster) * eachMs;
}

/** Leaves the channel to other frames, and gives each robot a slot of its own. */
export function hintDelayMs({ timing, self }: Member['facts'], senders: number): number {
  return (SLOTS_PER_HINT * senders + self) * timing.slotMs;
}

/** What another robot's forecast says now, unless it is outdated or for another situation. */
export function prospectOf(
  heard: DatedForecast | undefined,
  isCharging: boolean,
  settleMs: number,
  nowMs: number,
): Prospect {
  if (heard?.forecast.charging !== isCharging) return UNKNOWN;
  const { lastsMs, needsMs } = heard.forecast;
  const ageMs = nowMs - heard.atMs;
  if (ageMs > Math.max(MISSED * usefulMs(heard.forecast), FORECAST.valid * settleMs))
    return UNKNOWN;
  return {
    lastsMs: lastsMs === 0 ? null : lastsMs - ageMs,
    needsMs: needsMs === 0 ? null : Math.max(0, needsMs - (isCharging ? ageMs : 0)),
  };
}

/** After this time a forecast is worth repeating. */
function usefulMs({ charging, lastsMs, needsMs }: Forecast): number {
  return charging ? needsMs / FORECAST.charge : lastsMs / FORECAST.lasts;
}

/** Paces a robot's own hints. The first of each waits, or it would collide with the request's frames. */
export class HintSender {
  /** When each method must be called again; infinite for never. */
  forecastDueMs = NEVER;
  waitingDueMs = NEVER;
  private sent: DatedForecast | null = null;
  private requested: readonly PadIndex[] = [];
  private isReported = false;
  private readonly facts: Member['facts'];
  private readonly settleMs: number;
  private readonly send: (message: Message) => void;

  constructor({ facts }: Member, settleMs: number, send: (message: Message) => void) {
    this.facts = facts;
    this.settleMs = settleMs;
    this.send = send;
  }

  /**
   * Reports the requested pads once the holder has acknowledged them, and any withdrawal, because an
   * occupant would give way for nothing. A turn closes the requests by itself.
   */
  waiting(pads: readonly PadIndex[], phase: Phase, nowMs: number): void {
    const hasWithdrawn =
      phase !== 'approaching' && this.requested.some((pad) => !pads.includes(pad));
    this.requested = pads;
    if (!this.isReported && phase !== 'waiting' && !hasWithdrawn) return;
    if (pads.length === 0) this.waitingDueMs = NEVER;
    else if (!this.isReported) this.waitingDueMs = nowMs + hintDelayMs(this.facts, 1);
    this.isReported = pads.length > 0;
    if (!hasWithdrawn && nowMs < this.waitingDueMs) return;
    if (pads.length > 0) this.waitingDueMs = nowMs + waitingIntervalMs(this.facts);
    this.send({ kind: 'waiting', pads });
  }

  /** `rivals` other robots compete for the pad. */
  forecast(own: Prospect | null, charging: boolean, rivals: number, nowMs: number): void {
    if (own === null) {
      this.sent = null;
      this.forecastDueMs = NEVER;
      return;
    }
    const encode = (ms: number | null): number =>
      ms === null ? 0 : Math.min(Math.max(Math.round(ms), 1), FORECAST.maxMs);
    const [lastsMs, needsMs] = [encode(own.lastsMs), encode(own.needsMs)];
    const forecast = { kind: 'forecast', charging, lastsMs, needsMs } as const;
    if (this.sent?.forecast.charging !== charging)
      this.sent = { forecast: { ...forecast, lastsMs: 1, needsMs: 1 }, atMs: nowMs };
    const minMs = Math.max(
      hintDelayMs(this.facts, charging ? 1 : rivals),
      FORECAST.min * this.settleMs,
    );
    const intervalMs = Math.min(usefulMs(forecast), usefulMs(this.sent.forecast));
    this.forecastDueMs = this.sent.atMs + Math.max(minMs, intervalMs);
    if (nowMs < this.forecastDueMs) return;
    this.sent = { forecast, atMs: nowMs };
    this.forecastDueMs = nowMs + Math.max(minMs, usefulMs(forecast));
    this.send(forecast);
  }
}
