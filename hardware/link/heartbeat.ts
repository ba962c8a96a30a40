/**
 * Pings a board several times a second, because a serial line does not signal a dead peer.
 *
 * It counts unanswered pings rather than time: after this process was frozen, replies are still
 * queued in the port, and a timeout would fire before they are read. Input levels are requested
 * again every second, because the board never repeats a lost or garbled message.
 */

import type { SafeFirmata } from './safe-firmata.ts';

export const BEAT_MS = 300;
/** Unanswered pings after which the board counts as lost: 1.5 s. */
const UNANSWERED = 5;
const REFRESH_BEATS = 3;
/** With more garbage than this between two pings, the inputs cannot be trusted. */
const GARBAGE_BYTES = 24;
const PINS_PER_PORT = 8;

type Verdict = 'well' | 'silent' | 'disturbed';

export class Heartbeat {
  private readonly firmata: SafeFirmata;
  private readonly ask: () => void;
  private unanswered = 0;
  private beats = 0;
  private garbageSeen = 0;

  constructor(firmata: SafeFirmata, ask: () => void) {
    this.firmata = firmata;
    this.ask = ask;
  }

  /** Starts counting. Earlier garbage is start-up noise. */
  begin(garbageBytes: number): void {
    this.garbageSeen = garbageBytes;
  }

  answered(): void {
    this.unanswered = 0;
  }

  /** To be called every BEAT_MS. */
  beat(garbageBytes: number): Verdict {
    const garbage = garbageBytes - this.garbageSeen;
    this.garbageSeen = garbageBytes;
    if (garbage > GARBAGE_BYTES) return 'disturbed';
    if (this.unanswered >= UNANSWERED) return 'silent';
    this.unanswered += 1;
    this.beats += 1;
    this.ask();
    if (garbage > 0 || this.beats % REFRESH_BEATS === 0) this.refreshInputs();
    return 'well';
  }

  private refreshInputs(): void {
    const { firmata } = this;
    const { INPUT, PULLUP } = firmata.MODES;
    const asked = new Set<number>();
    for (const [pin, { mode }] of firmata.pins.entries()) {
      const port = Math.floor(pin / PINS_PER_PORT);
      if ((mode !== INPUT && mode !== PULLUP) || asked.has(port)) continue;
      asked.add(port);
      firmata.reportDigitalPin(pin, 1);
    }
  }
}
