/**
 * Decides how soon a member's new state has to be published.
 *
 * A state is large, and much of it changes all the time without meaning anything for this member.
 * Fields are urgent unless this file says otherwise, so a new field is never late by accident.
 */

import type { PadStatus, Phase, Wait } from '../../src/roles/index.ts';
import type { LinkStatus, PublishedState, StateKey } from '../../src/runtime/member-state.ts';
import type { Unchecked } from '../../src/runtime/received.ts';

/**
 * - urgent: published immediately.
 * - minor: published when the byte budget allows (state-publisher.ts).
 * - none: only counters, countdowns or estimates differ, and they travel with the next state.
 */
export type Change = 'urgent' | 'minor' | 'none';

/** The objects inside a state that are compared in detail. */
type Fields = Unchecked<PadStatus> & Unchecked<Wait> & Unchecked<LinkStatus>;

/** Overrides the fields whose changes are never worth a state of their own, on any link. */
export const UNTRACKED_FIELDS = {
  admittedAtMs: undefined,
  availableForSeconds: undefined,
  availableInSeconds: undefined,
  batteryFacts: undefined,
  chargeSecondsLeft: undefined,
} satisfies Unchecked<PublishedState>;

/** Fields that a loose contact, a noisy sensor or a bad link can toggle indefinitely. */
const FLAPPING_FIELDS: ReadonlySet<string> = new Set<StateKey | 'hasBattery'>([
  'alarm',
  'alarmCode',
  'alarmPad',
  'alarms',
  'fault',
  'faultCode',
  'programError',
  'charging',
  'contact',
  'hasBattery',
  'restReason',
  'waitsFor',
  'links',
  'leader',
  'epoch',
]);
/** After this many changes within one phase, further changes of such a field are minor. */
const MAX_FLAPS = 6;
/** Each field regains one urgent change in this time. */
export const FLAP_DECAY_MS = 300_000;
const BATTERY_STEP_PERCENT = 5;

export class StateChanges {
  private readonly id: string;
  /** The JSON of each urgent field, and of all minor ones together, in the previous state. */
  private urgent: ReadonlyMap<string, string | undefined> | null = null;
  private minor = '';
  private readonly flaps = new Map<string, number>();
  private phase: unknown;
  private batteryStep: number | null = null;

  constructor(id: string) {
    this.id = id;
  }

  /** Compares a state with the previous one. Any shape is accepted, since gateways relay states. */
  compare(state: object): Change {
    const {
      frames: _,
      at,
      battery,
      waiting,
      pads,
      links,
      ...others
    }: Unchecked<PublishedState> = state;
    if (others.phase !== this.phase) {
      this.phase = others.phase;
      this.batteryStep = null;
      this.flaps.clear();
    }
    const percent = typeof battery === 'number' ? Math.round(battery) : null;
    const wait = isFields(waiting)
      ? { ...waiting, secondsLeft: waiting.secondsLeft !== undefined }
      : null;
    const fields = {
      ...others,
      ...UNTRACKED_FIELDS,
      hasBattery: percent !== null,
      battery: this.stepOf(percent),
      waiting: wait,
      requests: withoutCountdowns(others.requests),
      pads: listOf(pads).map((pad) =>
        this.isInvolved(pad, wait) ? pad : [pad.service, pad.needsController],
      ),
      links: listOf(links).map(({ up }) => up),
    };
    const urgent = new Map(Object.entries(fields).map(([key, it]) => [key, JSON.stringify(it)]));
    const minor = JSON.stringify([at, percent, pads, links]);
    const before = this.urgent;
    const isMinorChanged = minor !== this.minor;
    this.urgent = urgent;
    this.minor = minor;
    if (before === null) return 'urgent';
    const changed = [...new Set([...before.keys(), ...urgent.keys()])].filter(
      (key) => before.get(key) !== urgent.get(key),
    );
    if (changed.filter((key) => this.countChange(key)).length > 0) return 'urgent';
    return changed.length > 0 || isMinorChanged ? 'minor' : 'none';
  }

  /** Call every `FLAP_DECAY_MS`. */
  decay(): void {
    for (const [key, count] of this.flaps) this.flaps.set(key, Math.max(0, count - 1));
  }

  /** Returns false if the field is flapping. */
  private countChange(key: string): boolean {
    if (!FLAPPING_FIELDS.has(key)) return true;
    const count = this.flaps.get(key) ?? 0;
    if (count >= MAX_FLAPS) return false;
    this.flaps.set(key, count + 1);
    return true;
  }

  /** The step moves only in the direction that the phase implies, so noise cannot toggle it. */
  private stepOf(percent: number | null): number | null {
    if (percent === null) return this.batteryStep;
    const step = Math.floor(percent / BATTERY_STEP_PERCENT);
    const furthest = this.phase === ('charging' satisfies Phase) ? Math.max : Math.min;
    this.batteryStep = furthest(step, this.batteryStep ?? step);
    return this.batteryStep;
  }

  /** Whether this member controls the pad, uses it or waits for it. */
  private isInvolved({ pad, holder, lease, queue }: Fields, wait: Fields | null): boolean {
    const { id } = this;
    if (pad === id || holder === id || lease === id || pad === wait?.pad) return true;
    return Array.isArray(queue) && queue.includes(id);
  }
}

/** A state's `requests`, as far as a change is worth a state of its own. */
export function withoutCountdowns(requests: unknown): readonly object[] {
  return listOf(requests).map((request) => ({ ...request, secondsLeft: undefined }));
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

function listOf(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.filter(isFields) : [];
}
