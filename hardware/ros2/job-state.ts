/**
 * What the robot's work program says about its job, on the topics `roost/activity` and `roost/need`.
 *
 * rosbridge does not report that a publisher has gone, so each value expires unless it is repeated.
 */

import type { BodyReport } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { RobotFields } from '../program/messages.ts';
import { parseRobotReport } from '../program/read-report.ts';

export const JOB_TOPICS = [
  { key: 'activity', topic: 'roost/activity', type: 'std_msgs/msg/String' },
  { key: 'need', topic: 'roost/need', type: 'std_msgs/msg/Float32' },
] as const;

type JobKey = (typeof JOB_TOPICS)[number]['key'];

/** Outlasts many lost messages of a program that publishes every second. */
export const JOB_STATE_EXPIRES_MS = 15_000;

/** A new job changes both topics. Acting on the first alone would undock a robot that needs more. */
const PAIRING_MS = 250;

interface JobStatePorts extends TimePorts {
  /** Receives a warning about an invalid value, once per topic. */
  readonly onNotice?: ((text: string) => void) | undefined;
}

export class JobState {
  private readonly ports: JobStatePorts;
  private readonly pairingTimer: Timer;
  private readonly timers: Readonly<Record<JobKey, Timer>>;
  private readonly warned = new Set<JobKey>();
  private values: Pick<RobotFields, JobKey> = {};
  /** Values that have arrived and do not count yet. */
  private pending: Pick<RobotFields, JobKey> | null = null;

  constructor(ports: JobStatePorts, onChange: () => void) {
    this.ports = ports;
    this.pairingTimer = ports.makeTimer(() => {
      this.values = { ...this.values, ...this.pending };
      this.pending = null;
      onChange();
    });
    const expiry = (key: JobKey): Timer => ports.makeTimer(() => this.set(key, null));
    this.timers = { activity: expiry('activity'), need: expiry('need') };
  }

  report(): Pick<BodyReport, 'activity' | 'needPercent'> {
    const { activity, need } = this.values;
    // A float32 turns 60.1 into 60.099998.
    return { ...(activity && { activity }), ...(need && { needPercent: Number(need.toFixed(2)) }) };
  }

  /** `topic` is the full name, for messages. */
  hear(key: JobKey, topic: string, message: unknown): void {
    const reading = parseRobotReport({ [key]: Object(message).data ?? null });
    if (reading.issue !== undefined) return;
    for (const { what, fix } of this.warned.has(key) ? [] : reading.ignored) {
      this.warned.add(key);
      this.ports.onNotice?.(`on ${topic}, ${what}; ${fix}`);
    }
    this.timers[key].set(this.ports.clock.nowMs() + JOB_STATE_EXPIRES_MS);
    this.set(key, reading.values[key]);
  }

  /** Forgets both values without calling `onChange`. */
  reset(): void {
    this.values = {};
    this.pending = null;
    for (const timer of [this.pairingTimer, ...Object.values(this.timers)]) timer.set(null);
  }

  private set(key: JobKey, value: RobotFields[JobKey]): void {
    if (this.pending === null) {
      if ((this.values[key] ?? null) === value) return;
      this.pairingTimer.set(this.ports.clock.nowMs() + PAIRING_MS);
    }
    this.pending = { ...this.pending, [key]: value };
  }
}
