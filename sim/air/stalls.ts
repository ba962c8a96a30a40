/**
 * Stalls of a station's connection, as with TCP over Wi-Fi: nothing is lost, but all frames from
 * and to the station wait until the stall ends, and then continue in order.
 *
 * Time is divided into periods of `everyMs`, each with one stall per station. Its start and length
 * depend only on the seed, the station and the period, so a script or a shrunk run has the same
 * stalls. A stall costs no event unless a frame meets it.
 */
import type { StallPattern } from '../../src/radio/profile.ts';
import type { AirPorts } from './decisions.ts';

/** A frame that waits for the end of a stall. */
interface HeldFrame {
  release(): void;
  /** Its station lost power first. */
  drop(): void;
}

interface StallsOptions extends AirPorts {
  readonly pattern: StallPattern;
}

interface Connection {
  /** The current stall, or the next one. */
  startMs: number;
  endMs: number;
  /** Null while no frame waits. */
  held: HeldFrame[] | null;
}

const NO_BYTES = new Uint8Array(0);

export class Stalls {
  private readonly options: StallsOptions;
  private readonly connections: readonly Connection[];

  constructor(options: StallsOptions) {
    this.options = options;
    this.connections = Array.from({ length: options.stations }, (_, station) => ({
      ...this.stallOf(station, 0),
      held: null,
    }));
  }

  /** Whether a frame from or to the station must wait, if only for the frames held before it. */
  isStalled(station: number): boolean {
    const connection = this.connections[station]!;
    if (connection.held !== null) return true;
    const { timeline, pattern } = this.options;
    const { nowMs } = timeline;
    if (nowMs >= connection.endMs) {
      const period = Math.floor(nowMs / pattern.everyMs);
      const stall = this.stallOf(station, period);
      Object.assign(connection, nowMs < stall.endMs ? stall : this.stallOf(station, period + 1));
    }
    return nowMs >= connection.startMs;
  }

  /** Only for a station that `isStalled`. */
  hold(station: number, frame: HeldFrame): void {
    const connection = this.connections[station]!;
    if (connection.held === null) {
      connection.held = [];
      this.options.timeline.at(connection.endMs, () => releaseAll(connection));
    }
    connection.held.push(frame);
  }

  /** The station's power fails, which ends its connection with everything that waits in it. */
  forget(station: number): void {
    for (const frame of this.connections[station]!.held?.splice(0) ?? []) frame.drop();
  }

  private stallOf(station: number, period: number): Omit<Connection, 'held'> {
    const { decisions, pattern } = this.options;
    const { everyMs, minMs, maxMs } = pattern;
    // Draws are named by frame. A frame without bytes is named by its number alone.
    const name = { number: period, from: station, bytes: NO_BYTES, startMs: 0, endMs: 0 };
    const forMs = minMs + decisions.fraction('stall length', name, station) * (maxMs - minMs);
    const offsetMs = decisions.fraction('stall start', name, station) * (everyMs - forMs);
    const startMs = period * everyMs + offsetMs;
    return { startMs, endMs: startMs + forMs };
  }
}

/** The station's answers to released frames join the same queue, behind what it sent earlier. */
function releaseAll(connection: Connection): void {
  for (const frame of connection.held!) frame.release();
  connection.held = null;
}
