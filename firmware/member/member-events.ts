/** Numbers a member's events, and passes each to the trace, the log, telemetry and the service. */

import { isRecord, type TraceEvent, traceRecord } from '../../src/runtime/trace.ts';
import type { Log } from '../platform/log.ts';
import { missingLockHint } from './ask-numbering.ts';
import type { MemberTelemetry } from './member-telemetry.ts';
import { EventLog } from './report-events.ts';
import type { MemberResources, ResourceOptions } from './resources.ts';

interface MemberEventsOptions extends Pick<ResourceOptions, 'config' | 'self' | 'log'> {
  readonly resources: MemberResources;
  readonly traceFrames: boolean;
}

/** Returns the function that takes each event, with the boot number of the member. */
export function eventSink(
  { config, self, log, traceFrames, resources }: MemberEventsOptions,
  telemetry: MemberTelemetry,
): (event: TraceEvent, boot: number) => void {
  const { platform, trace, service } = resources;
  const { clock, wallMs } = platform;
  const eventLog = new EventLog(log, config.roster);
  const alarmLimit = new AlarmLimit();
  let seq = 0;
  return (event, boot) => {
    const isLimited = event.event === 'alarm' && !alarmLimit.allows(event, clock.nowMs(), log);
    if (isLimited) telemetry.changed();
    // A skipped number would count as a lost event, but a replay needs every event in the trace.
    if (isLimited && !traceFrames) return;
    seq += 1;
    const mono = clock.monoMs();
    const sleptMs = clock.nowMs() - mono;
    const stamp = { t: wallMs(), mono, boot, seq };
    const record = traceRecord(config.roster, self, event, stamp, (atMs) => atMs - sleptMs);
    trace?.write(record);
    if (isLimited || isRecord(event.event)) return;
    eventLog.take(record);
    telemetry.note(record);
    if (event.event === 'alarm') service.alarmRaised(event);
    // The others may remember a different disk because this is another member's number.
    const hint = event.event === 'alarm' && event.code === 'state-lost' && missingLockHint(config);
    if (hint) log.warn(hint);
    service.changed();
  };
}

const BURST = 10;
const EVERY_MS = 60_000;

interface Allowance {
  /** When the whole burst is available again. */
  fullAtMs: number;
  hasWarned: boolean;
}

/**
 * Limits a member's events and log lines for each alarm code, because a text with a live reading
 * or a loose contact raises its alarm again and again. The state still lists every active alarm.
 */
export class AlarmLimit {
  private readonly allowances = new Map<string, Allowance>();

  /** Whether to report the alarm. Alarms about different pads are separate problems. */
  allows(
    { code, pad }: { readonly code: string; readonly pad?: number },
    nowMs: number,
    log: Log,
  ): boolean {
    const key = `${code} ${pad}`;
    const known = this.allowances.get(key);
    const allowance =
      known && known.fullAtMs > nowMs ? known : { fullAtMs: nowMs, hasWarned: false };
    this.allowances.set(key, allowance);
    if (allowance.fullAtMs - nowMs <= (BURST - 1) * EVERY_MS) {
      allowance.fullAtMs += EVERY_MS;
      return true;
    }
    if (!allowance.hasWarned)
      log.warn(`the alarm ${code} keeps changing, and is now reported at most once a minute`);
    allowance.hasWarned = true;
    return false;
  }
}
