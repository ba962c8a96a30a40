/**
 * Records robots' stays on pads, from their events. A robot that dies sends no `exit`. Its stay
 * then ends when an acceptor learns that it has left, or else with its last reported lease.
 */

import type { HistoryEvent } from '../view/wire.ts';
import type { RowQueue } from './rows.ts';

interface OpenStay {
  readonly pad: string;
  readonly robot: string;
  readonly fromMs: number;
  readonly fence: string;
  leaseMs: number | null;
  /** The lease has changed since it was last written. */
  isLeaseDirty: boolean;
}

/** A stay is forgotten this long after its lease has ended: the robot is gone. */
const FORGET_AFTER_MS = 60_000;
const MAX_OPEN = 10_000;

const INSERT =
  'INSERT INTO stays (at_ms, lease_ms, zone, pad, robot, epoch, counter) VALUES (?, ?, ?, ?, ?, ?, ?)';
const RENEW = 'UPDATE stays SET lease_ms = ? WHERE pad = ? AND robot = ? AND at_ms = ?';
const END = 'UPDATE stays SET until_ms = ? WHERE pad = ? AND robot = ? AND at_ms = ?';

export class StayRecorder {
  private readonly rows: RowQueue;
  private readonly open = new Map<string, OpenStay>();
  /** By pad, the fence of the stay that ended last: a renewal may arrive after the end. */
  private readonly ended = new Map<string, string>();

  constructor(rows: RowQueue) {
    this.rows = rows;
  }

  take(event: HistoryEvent, zone: string | null): void {
    const { pad, from, atMs, what } = event;
    if (pad === null) return;
    const robot = event.event === 'release' ? what.robot : from;
    const fence = String(what.fence);
    const key = `${pad} ${robot}`;
    const open = this.open.get(key);
    switch (event.event) {
      case 'enter':
        if (open) this.end(key, open, atMs);
        this.begin(key, event, pad, zone);
        return;
      case 'renew':
        if (open) {
          open.leaseMs = leaseEnd(event) ?? open.leaseMs;
          open.isLeaseDirty = true;
        }
        // The robot entered before the hub started.
        else if (this.ended.get(pad) !== fence) this.begin(key, event, pad, zone);
        return;
      case 'release':
        // The `exit` may be missing, and a docked lease would last for minutes more.
        if (open?.fence === fence && what.reason !== 'lease-over') this.end(key, open, atMs);
        return;
      case 'exit':
        if (open) this.end(key, open, atMs);
        return;
    }
  }

  /** Queues the updated lease ends. Call before each batch. */
  settle(nowMs: number): void {
    for (const [key, stay] of this.open) {
      if (stay.isLeaseDirty) this.rows.add(RENEW, stay.leaseMs, stay.pad, stay.robot, stay.fromMs);
      stay.isLeaseDirty = false;
      if (stay.leaseMs !== null && stay.leaseMs + FORGET_AFTER_MS < nowMs) this.open.delete(key);
    }
  }

  private begin(key: string, event: HistoryEvent, pad: string, zone: string | null): void {
    if (this.open.size >= MAX_OPEN) return;
    const { from: robot, atMs: fromMs, what } = event;
    const leaseMs = leaseEnd(event);
    const [epoch, counter] = Array.isArray(what.fence) ? what.fence : [];
    this.open.set(key, {
      pad,
      robot,
      fromMs,
      fence: String(what.fence),
      leaseMs,
      isLeaseDirty: false,
    });
    this.rows.add(INSERT, fromMs, leaseMs, zone, pad, robot, whole(epoch), whole(counter));
  }

  private end(key: string, { pad, robot, fromMs, fence }: OpenStay, atMs: number): void {
    if (this.ended.size >= MAX_OPEN) this.ended.clear();
    this.ended.set(pad, fence);
    this.open.delete(key);
    this.rows.add(END, atMs, pad, robot, fromMs);
  }
}

/** The lease's end on the hub's clock. `until` and `mono` are both on the robot's clock. */
function leaseEnd({ atMs, what }: HistoryEvent): number | null {
  const { until, mono } = what;
  if (typeof until !== 'number' || typeof mono !== 'number') return null;
  const leftMs = until - mono;
  return leftMs >= 0 && leftMs < 3_600_000 ? Math.round(atMs + leftMs) : null;
}

function whole(value: unknown): number | null {
  return Number.isSafeInteger(value) ? (value as number) : null;
}
