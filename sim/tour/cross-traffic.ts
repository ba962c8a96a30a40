/**
 * Models a busy switch: each port also carries large frames, behind which small frames queue.
 *
 * With strict priority (IEEE 802.1Q), a small frame waits only for the frame on the wire, which is
 * not preempted. A port's queue follows Lindley's recursion (The theory of queues with a single
 * server, 1952).
 */
import type { DecisionSource, FrameFault } from '../air/decisions.ts';
import { CALM, type Impairments } from '../air/impairments.ts';
import type { Transmission } from '../air/transmission.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { Schedule } from '../world/schedule.ts';

interface CrossTrafficOptions {
  readonly schedule: Schedule;
  readonly seed: number;
  /** The transmission time of one large frame. */
  readonly frameMs: number;
  /** Share of the time that large frames fill, 0 to 1. */
  readonly load: number;
  readonly priority: boolean;
}

interface Port {
  /** When all large frames that came so far have left. */
  emptyMs: number;
  nextMs: number;
  /** When the last small frame has left. */
  lastMs: number;
}

/** The minimum gap between small frames, which keeps them in order. */
const APART_MS = 1e-6;

/** A port holds no more than this many large frames. */
const BUFFER_FRAMES = 64;

export class CrossTraffic implements DecisionSource {
  readonly impairments: Impairments;
  private readonly options: CrossTrafficOptions;
  private readonly random: RandomStream;
  /** By station. */
  private readonly ports: Port[] = [];

  constructor(options: CrossTrafficOptions) {
    const { seed, frameMs } = options;
    this.options = options;
    this.random = new RandomStream(seed, 'cross traffic');
    this.impairments = { ...CALM, late: 1, lateMs: BUFFER_FRAMES * frameMs };
  }

  occurs(mishap: FrameFault): boolean {
    return mishap === 'delay';
  }

  fraction(_purpose: string, _transmission: Transmission, to: number): number {
    this.ports[to] ??= { emptyMs: 0, nextMs: this.pauseMs(), lastMs: -APART_MS };
    return this.waitMs(this.ports[to]) / this.impairments.lateMs;
  }

  private waitMs(port: Port): number {
    const { schedule, frameMs, priority } = this.options;
    const { nowMs } = schedule;
    while (port.nextMs <= nowMs) {
      const fullMs = port.nextMs + (BUFFER_FRAMES - 1) * frameMs;
      // A frame that finds the buffer full is dropped.
      if (port.emptyMs <= fullMs) port.emptyMs = Math.max(port.emptyMs, port.nextMs) + frameMs;
      port.nextMs += this.pauseMs();
    }
    const leftMs = Math.max(0, port.emptyMs - nowMs);
    const leavesMs = nowMs + (priority ? leftMs % frameMs : leftMs);
    port.lastMs = Math.max(leavesMs, port.lastMs + APART_MS);
    return port.lastMs - nowMs;
  }

  /** The time until the next large frame, with Poisson arrivals. */
  private pauseMs(): number {
    const { frameMs, load } = this.options;
    return (-Math.log(1 - this.random.between(0, 1)) * frameMs) / load;
  }
}
