/** A robot's requests to charge and their latest results, and the wall clock that they refer to. */
import { type ChargeRequest, REQUEST_RESULTS, type RequestResult } from '../../protocol/index.ts';
import type { Calendar, ChargeOrder, MissCause, RequestStatus } from '../charging/requests.ts';
import type { Step } from '../member/step.ts';

/** A client that was away finds this many results in the state, for this long. */
const KEPT = { results: 3, ms: 24 * 3_600_000 } as const;
/** A larger change of the wall clock against the monotonic one is a correction. */
const JUMP_MS = 2000;

export class RequestBook {
  /** What belongs on disk. Each change makes a new list. */
  stored: readonly ChargeRequest[] | undefined;
  open: readonly ChargeRequest[] = [];
  /** When a window of the schedule stops parking the robot, on the member's clock. */
  parkedUntilMs: number | undefined;
  /** Results that are not on disk yet. A power cut could still replace them with others. */
  private unsaved: readonly (readonly [open: ChargeRequest, ended: ChargeRequest])[] = [];
  /** Why each request is expected to be missed, by `kindOf`. */
  private readonly late = new Map<string, MissCause>();
  /** The kinds of the requests that have arrived since the start. */
  private readonly live = new Set<string>();
  private offsetMs = 0;
  private startedAtMs: number | null = null;
  private readonly step: Step;

  constructor(step: Step, stored: readonly ChargeRequest[] | undefined) {
    this.step = step;
    this.stored = stored;
    this.open = stored?.filter(isOpen) ?? [];
  }

  get awaitsDisk(): boolean {
    return this.unsaved.length > 0;
  }

  private get wallMs(): number {
    return this.step.nowMs + this.offsetMs;
  }

  /** The deadline on the member's clock; infinite without one. */
  dueMs(request: ChargeRequest): number {
    const { untilMs, atMs, isScheduled } = request;
    if (untilMs === null) return Number.POSITIVE_INFINITY;
    const dueMs = untilMs - this.offsetMs;
    if (isScheduled || this.live.has(kindOf(request))) return dueMs;
    // After a power cut the wall clock may be far behind, but no deadline moves away.
    this.startedAtMs ??= this.step.nowMs;
    return Math.min(dueMs, this.startedAtMs + untilMs - atMs);
  }

  noteCalendar({ wallMs, deadline, parkedUntilMs }: Calendar): void {
    const jumpMs = wallMs - this.wallMs;
    this.offsetMs += jumpMs;
    this.parkedUntilMs = parkedUntilMs && parkedUntilMs - this.offsetMs;
    for (const request of this.open) {
      const { isScheduled, transaction, to, untilMs, atMs } = request;
      if (untilMs === null) continue;
      const isCurrent = transaction === deadline?.name && untilMs === deadline.untilMs;
      if (isScheduled && untilMs > wallMs && !(isCurrent && to === deadline.to))
        this.replace(request, null);
      // The sender has stated a duration, which a correction of this clock does not change.
      else if (!isScheduled && this.live.has(kindOf(request)) && Math.abs(jumpMs) > JUMP_MS)
        this.replace(request, { ...request, untilMs: untilMs + jumpMs, atMs: atMs + jumpMs });
    }
    if (!deadline || deadline.untilMs <= wallMs || this.find(deadline.name)) return;
    const { name: transaction, to, untilMs } = deadline;
    const next = { transaction, to, untilMs, isScheduled: true, status: 'planned' } as const;
    this.replace(null, { ...next, atMs: wallMs });
  }

  find(transaction: string | null): ChargeRequest | undefined {
    return this.stored?.findLast((one) => transaction !== null && one.transaction === transaction);
  }

  /** An order that repeats the transaction of an open request changes that request. */
  add({ transaction, to, inMs }: ChargeOrder): ChargeRequest {
    const atMs = this.wallMs;
    const untilMs = inMs === null ? null : atMs + inMs;
    const request = { transaction, to, untilMs, status: 'planned', atMs } as const;
    const same = this.open.find((one) => one === this.find(transaction));
    if (same) this.replace(same, null);
    this.replace(null, request);
    return request;
  }

  /** Cancels the earlier request of the same kind. */
  supersede(request: ChargeRequest, battery: number | null): void {
    const earlier = this.open.find((one) => one !== request && kindOf(one) === kindOf(request));
    if (earlier) this.end(earlier, 'canceled', battery, 'replaced');
    this.live.add(kindOf(request));
  }

  advance(request: ChargeRequest, status: 'due' | 'charged'): ChargeRequest {
    const next = { ...request, status };
    this.replace(request, next);
    return next;
  }

  whyLate(request: ChargeRequest): MissCause | undefined {
    return this.late.get(kindOf(request));
  }

  noteLate(request: ChargeRequest, cause: MissCause | undefined): void {
    const isNew = cause && !this.whyLate(request);
    if (cause) this.late.set(kindOf(request), cause);
    else this.late.delete(kindOf(request));
    if (isNew) this.announce(request);
  }

  end(request: ChargeRequest, status: RequestResult, battery: number | null, cause?: string): void {
    const ended = { ...request, status, cause, battery, atMs: this.wallMs };
    this.replace(request, null);
    const results = [...this.stored!.filter((one) => !isOpen(one)), ended];
    this.stored = [...results.slice(-KEPT.results), ...this.open];
    this.unsaved = [...this.unsaved, [request, ended]];
  }

  /** Every save is on disk, or the disk has failed. */
  noteSaved(): void {
    for (const [, ended] of this.unsaved) this.announce(ended);
    this.unsaved = [];
  }

  describe(nowMs: number): RequestStatus[] {
    const isRecent = ({ atMs }: ChargeRequest): boolean => nowMs + this.offsetMs < atMs + KEPT.ms;
    return (this.stored ?? [])
      .map((request) => this.unsaved.find(([, ended]) => ended === request)?.[0] ?? request)
      .filter((request) => isOpen(request) || isRecent(request))
      .map((request) => this.statusOf(request, nowMs));
  }

  private statusOf(request: ChargeRequest, nowMs: number): RequestStatus {
    const { transaction, to, status, untilMs, battery } = request;
    const cause = isOpen(request) ? this.whyLate(request) : request.cause;
    const common = { transaction, to, ...(cause && { cause }) };
    if (!isOpen(request))
      return { ...common, status: status as RequestResult, battery: battery ?? null };
    const secondsLeft = Math.max(0, Math.round((this.dueMs(request) - nowMs) / 1000));
    return { ...common, status: cause ? 'late' : 'open', ...(untilMs !== null && { secondsLeft }) };
  }

  private announce(request: ChargeRequest): void {
    const event = { event: 'charge', ...this.statusOf(request, this.step.nowMs) } as const;
    this.step.emit({ do: 'role-event', event });
  }

  private replace(before: ChargeRequest | null, after: ChargeRequest | null): void {
    if (before && !after) this.late.delete(kindOf(before));
    this.stored = [
      ...(this.stored ?? []).filter((one) => one !== before),
      ...(after ? [after] : []),
    ];
    this.open = this.stored.filter(isOpen);
  }
}

export function isOpen({ status }: ChargeRequest): boolean {
  return !REQUEST_RESULTS.includes(status as RequestResult);
}

/** One request of each kind can be open, so a charge now leaves tonight's deadline in place. */
function kindOf({ untilMs, isScheduled }: ChargeRequest): string {
  return isScheduled ? 'schedule' : untilMs === null ? 'now' : 'deadline';
}
