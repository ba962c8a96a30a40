/**
 * A circuit breaker for a plug that does not stay on.
 *
 * Every renewal closes the relay, which would defeat the plug's own protection against heat and
 * overload. Tasmota gives no reason when it overheats, so that looks like a power cut. One
 * unexplained trip is therefore retried, and any other starts a cool-down that doubles each time.
 * The trip history belongs to the plug, and outlasts leases and robots.
 */

/**
 * An open relay is a trip once this many polls have confirmed it. Until then the answer may be
 * older than the last command to switch on.
 */
const CONFIRM_POLLS = 5;
/**
 * A renewal in flight closes the relay before any poll can confirm the trip. So this many
 * consecutive openings, each within `DROP_GAP_MS` of the last, also count as a trip.
 */
const MAX_DROPS = 3;
const DROP_GAP_MS = 60_000;
const FIRST_COOL_DOWN_MS = 10 * 60_000;
const MAX_COOL_DOWN_MS = 6 * 3_600_000;
/** This much time with a closed relay clears the trip history. Idle time proves nothing. */
const HEALTHY_MS = 3_600_000;

const DROPPED =
  'the plug keeps switching itself off: check it for overheating, overload and a loose socket';
const STAYS_OFF = 'the plug does not switch on: check its console for a lock or an error';

export class Breaker {
  /** When the last cool-down ends. */
  retryAtMs = 0;
  private message = '';
  private trips = 0;
  private healthyMs = 0;
  private drops = 0;
  private droppedAtMs = 0;
  /** Before this time the plug's timer cannot explain an open relay. */
  private closedUntilMs = 0;
  /** The relay should be closed and is not known to be. */
  private doubt: { readonly reason: string; polls: number } | null = null;
  /** What the plug has reported since the last poll. */
  private heardOn: boolean | null = null;

  /** While the relay is in doubt, no further command may close it. */
  get isWaiting(): boolean {
    return this.doubt !== null;
  }

  fault(nowMs: number): string | null {
    return nowMs < this.retryAtMs ? this.message : null;
  }

  /** A command to switch on was sent, with a timer that ends at `untilMs`. */
  switchedOn(wasOn: boolean, untilMs: number): void {
    this.closedUntilMs = Math.min(this.closedUntilMs, untilMs);
    if (!wasOn) this.doubt = { reason: STAYS_OFF, polls: 0 };
  }

  /**
   * A command to switch off was sent. It excuses a relay that never closed, but not one that
   * opened.
   */
  switchedOff(): void {
    this.closedUntilMs = 0;
    this.drops = 0;
    if (this.doubt?.reason === STAYS_OFF) this.doubt = null;
  }

  /** The plug has reported its relay. `timerEndMs` belongs to the last command to switch on. */
  observe(isOn: boolean, timerEndMs: number, nowMs: number): void {
    this.heardOn = isOn;
    if (isOn) this.doubt = null;
    else if (nowMs < this.closedUntilMs) this.noteDrop(nowMs);
    this.closedUntilMs = isOn ? timerEndMs : 0;
  }

  /**
   * Ends a poll interval. Returns whether the breaker has tripped and the plug must be switched
   * off.
   */
  poll(intervalMs: number, nowMs: number): boolean {
    const { doubt, heardOn } = this;
    this.heardOn = null;
    if (heardOn === true) this.healthyMs += intervalMs;
    if (this.healthyMs >= HEALTHY_MS) this.trips = 0;
    if (this.drops >= MAX_DROPS) {
      this.coolDown(DROPPED, nowMs);
      return true;
    }
    if (doubt === null || heardOn !== false) return false;
    doubt.polls += 1;
    if (doubt.polls < CONFIRM_POLLS) return false;
    if (this.trips === 0) this.record(1);
    else this.coolDown(doubt.reason, nowMs);
    return true;
  }

  /** Trips without a free retry. */
  coolDown(reason: string, nowMs: number): void {
    this.record(Math.max(this.trips + 1, 2));
    const pauseMs = Math.min(FIRST_COOL_DOWN_MS * 2 ** (this.trips - 2), MAX_COOL_DOWN_MS);
    this.retryAtMs = nowMs + pauseMs;
    this.message = `${reason}. Retrying after ${pauseMs / 60_000} min`;
  }

  private noteDrop(nowMs: number): void {
    this.drops = nowMs - this.droppedAtMs < DROP_GAP_MS ? this.drops + 1 : 1;
    this.droppedAtMs = nowMs;
    this.doubt = { reason: DROPPED, polls: 0 };
  }

  private record(trips: number): void {
    this.trips = trips;
    this.healthyMs = 0;
    this.doubt = null;
  }
}
