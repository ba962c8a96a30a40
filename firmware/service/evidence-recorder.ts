/**
 * Decides what goes into the evidence file, and when. A new kind of incident is written within
 * seconds, because a power cut may follow. Repeats are counted and written later, so that a
 * flapping link neither wears the card nor uses up the writes that a flat battery needs.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { plainLine } from '../../src/common/plain-text.ts';
import type { Alarm } from '../../src/protocol/index.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import { attempt } from '../platform/errors.ts';
import { bootId, type EvidenceEntry, evidenceLine } from './evidence-file.ts';
import type { ServiceStatus } from './status.ts';

/** Shorter than the 2 s for which the kernel shows an undervoltage. */
export const SAMPLE_EVERY_MS = 1500;
/** An incident is new if it has not occurred for this long. Repeats are written after this time. */
const REPEAT_MS = 30 * 60_000;
/** A token bucket limits all writes. */
const WRITE_EVERY_MS = 15 * 60_000;
const WRITE_BURST = 12;
const MAX_PENDING = 32;
const MAX_DETAIL_BYTES = 160;
/** The kernel may load the voltage driver after the member has started. */
const FLAG_SEARCHES = 40;

type Condition = 'alarm' | 'undervoltage' | 'link-lost';

interface RecorderOptions {
  /** `/`, or another folder in tests. */
  readonly root: string;
  readonly clock: Clock;
  readonly append: (text: string) => Promise<void>;
  /** Called for the first of a series of failed writes. */
  readonly onError: (error: Error) => void;
}

interface Pending extends Omit<EvidenceEntry, 'boot'> {
  readonly count: number;
}

export class EvidenceRecorder {
  private readonly options: RecorderOptions;
  private readonly active = new Map<Condition, ReadonlyMap<string, string>>();
  private readonly lastSeenMs = new Map<string, number>();
  /** In the order of their latest occurrence, so that the last line shows the final state. */
  private pending = new Map<string, Pending>();
  private readonly sinceSample = new Map<string, Alarm>();
  private dueMs = Number.POSITIVE_INFINITY;
  /** When the token bucket will be full again. */
  private refilledMs = Number.NEGATIVE_INFINITY;
  private writing: Promise<void> | null = null;
  private lastWrite: 'none' | 'done' | 'failed' = 'none';
  private slowestSaveMs = -1;
  private readFlag: (() => boolean | null) | null = null;
  private flagSearches = 0;

  /** `member` describes what has started. No file is touched before the first `sample`. */
  constructor(member: string, options: RecorderOptions) {
    this.options = options;
    this.note('start', '', member);
  }

  setLostLinks(names: readonly string[]): void {
    this.track('link-lost', new Map(names.map((name) => [name, name])));
  }

  /** Some alarms are only events, or clear before the next sample. */
  alarmRaised(alarm: Alarm): void {
    this.sinceSample.set(alarm.code, alarm);
  }

  saved(tookMs: number): void {
    const ms = Math.round(tookMs);
    if (ms <= this.slowestSaveMs) return;
    this.slowestSaveMs = ms;
    // From one second up, each doubling counts as a new incident.
    const magnitude = Math.max(-1, Math.floor(Math.log2(ms / 1000)));
    this.note('slowest-save', String(magnitude), `${ms} ms`);
  }

  /** Call every `SAMPLE_EVERY_MS` with the member's state. */
  sample({ alarms = [], battery }: ServiceStatus): void {
    const level = typeof battery === 'number' ? ` at battery ${Math.round(battery)} %` : '';
    const raised = [...this.sinceSample.values(), ...alarms].map(
      ({ code, reason }) => [code, `${code}${level}: ${reason}`] as const,
    );
    this.sinceSample.clear();
    this.track('alarm', new Map(raised));
    if (this.readFlag === null && this.flagSearches++ < FLAG_SEARCHES)
      this.readFlag = findUndervoltageFlag(this.options.root);
    this.track('undervoltage', new Map(this.readFlag?.() ? [['', level.trim()]] : []));

    const nowMs = this.options.clock.nowMs();
    const refilledMs = Math.max(this.refilledMs, nowMs) + WRITE_EVERY_MS;
    const hasToken = refilledMs - nowMs <= WRITE_BURST * WRITE_EVERY_MS;
    if (this.writing !== null || nowMs < this.dueMs || !hasToken) return;
    this.refilledMs = refilledMs;
    this.writing = this.write().finally(() => {
      this.writing = null;
    });
  }

  /** Records a graceful stop. A start that follows no stop reveals a crash or a power cut. */
  async close(): Promise<void> {
    await this.writing;
    this.note('stop', '', '');
    await this.write();
  }

  /** `current` maps each subject that has the condition to its description. */
  private track(condition: Condition, current: ReadonlyMap<string, string>): void {
    const before = this.active.get(condition);
    this.active.set(condition, current);
    for (const subject of before?.keys() ?? [])
      if (!current.has(subject)) this.note(`${condition}-cleared`, subject, subject);
    for (const [subject, detail] of current)
      if (!before?.has(subject)) this.note(condition, subject, detail);
  }

  private note(event: string, subject: string, detail: string): void {
    const nowMs = this.options.clock.nowMs();
    const key = `${event} ${subject}`;
    for (const [old, atMs] of this.lastSeenMs)
      if (nowMs - atMs >= REPEAT_MS) this.lastSeenMs.delete(old);
    this.dueMs = Math.min(this.dueMs, nowMs + (this.lastSeenMs.has(key) ? REPEAT_MS : 0));
    this.lastSeenMs.set(key, nowMs);
    const time = `${new Date().toISOString().slice(0, 19)}Z`;
    this.enqueue(key, { time, uptimeSeconds: Math.floor(uptime()), event, detail, count: 1 });
  }

  private enqueue(key: string, entry: Pending): void {
    const { pending } = this;
    const count = entry.count + (pending.get(key)?.count ?? 0);
    pending.delete(key);
    pending.set(key, { ...entry, count });
    if (pending.size > MAX_PENDING) pending.delete(pending.keys().next().value!);
  }

  private async write(): Promise<void> {
    const { root, clock, append, onError } = this.options;
    const batch = this.pending;
    this.pending = new Map();
    this.dueMs = Number.POSITIVE_INFINITY;
    const boot = bootId(root);
    const lines = [...batch.values()].map((entry) =>
      evidenceLine({ ...entry, boot, detail: detailOf(entry) }),
    );
    try {
      // A power cut or a full disk may have left half a line.
      await append((this.lastWrite === 'done' ? '' : '\n') + lines.join(''));
      this.lastWrite = 'done';
    } catch (error) {
      if (this.lastWrite !== 'failed') onError(error as Error);
      this.lastWrite = 'failed';
      const newer = this.pending;
      this.pending = batch;
      for (const [key, entry] of newer) this.enqueue(key, entry);
      this.dueMs = Math.min(this.dueMs, clock.nowMs() + REPEAT_MS);
    }
  }
}

function detailOf({ event, detail, count }: Pending): string {
  const bytes = Buffer.from(plainLine(detail));
  const start = bytes.toString('utf8', 0, MAX_DETAIL_BYTES);
  // Cut between words, because a report would not recognize half of a secret.
  const text = bytes.length > MAX_DETAIL_BYTES ? start.replace(/\S*$/, '...') : start;
  return count > 1 && event !== 'slowest-save' ? `${text} (${count} times)`.trim() : text;
}

/**
 * Returns a function that reads a Raspberry Pi's undervoltage flag, which needs no privileges but
 * covers only the last 2 s (drivers/hwmon/raspberrypi-hwmon.c in Linux). Both return null if the
 * machine does not report it.
 */
export function findUndervoltageFlag(root: string): (() => boolean | null) | null {
  const folder = join(root, 'sys/class/hwmon');
  const read = (chip: string, name: string): string | null =>
    attempt(() => readFileSync(join(folder, chip, name), 'utf8').trim());
  const chip = attempt(() => readdirSync(folder))?.find((one) => read(one, 'name') === 'rpi_volt');
  if (chip === undefined) return null;
  return () => {
    const flag = read(chip, 'in0_lcrit_alarm');
    return flag === '0' || flag === '1' ? flag === '1' : null;
  };
}
