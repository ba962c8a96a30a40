/** Judges by the true charge what the faulty robot of a site (`faultySiteOf`) does to the others. */

import { DISPATCH_RULES, dispatch } from '../../../sim/plan/dispatcher.ts';
import { run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { DownReason, Failure } from '../../../sim/world/failure.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import type { AlarmCode } from '../../../src/protocol/index.ts';
import type { TraceEvent } from '../../../src/runtime/trace.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';

const FAULTY = 'r1';

export interface Harm {
  /** How many more healthy robots ran empty than under the dispatcher. */
  readonly avoidablyEmpty: number;
  /** The share of the pads' time for which the faulty robot stood on one, since its defect began. */
  readonly padShare: number;
  readonly isFaultyEmpty: boolean;
  /** The faulty robot's alarms since its defect began. */
  readonly alarms: readonly AlarmCode[];
  /** A violated guarantee, which ended the run early. */
  readonly failure: Failure | null;
}

export function harmOf(crypto: Crypto, site: Scenario): Harm {
  const fromMs = Math.min(...site.script.map((event) => ('atMs' in event ? event.atMs : 0)));
  const log = new HarmLog(fromMs);
  const { failure } = run(site, { crypto, observe: () => [log] });
  const endMs = failure?.atMs ?? site.forMs;
  const healthy = (names: ReadonlySet<string>): number => names.size - Number(names.has(FAULTY));
  let fewest = healthy(log.emptied);
  for (const rule of DISPATCH_RULES)
    if (fewest > 0) fewest = Math.min(fewest, healthy(dispatch(site, rule).emptied));
  return {
    avoidablyEmpty: healthy(log.emptied) - fewest,
    padShare: log.dockedMsUntil(endMs) / (endMs - fromMs) / site.pads,
    isFaultyEmpty: log.emptied.has(FAULTY),
    alarms: [...log.alarms],
    failure,
  };
}

class HarmLog implements Observer {
  readonly emptied = new Set<string>();
  readonly alarms = new Set<AlarmCode>();
  private dockedMs = 0;
  private dockedAtMs: number | null = null;
  private readonly fromMs: number;

  constructor(fromMs: number) {
    this.fromMs = fromMs;
  }

  dockedMsUntil(nowMs: number): number {
    return this.dockedMs + Math.max(0, nowMs - (this.dockedAtMs ?? nowMs));
  }

  onDock({ name, nowMs }: Host): void {
    if (name === FAULTY) this.dockedAtMs = Math.max(nowMs, this.fromMs);
  }

  onUndock({ name, nowMs }: Host): void {
    if (name !== FAULTY) return;
    this.dockedMs = this.dockedMsUntil(nowMs);
    this.dockedAtMs = null;
  }

  onDown({ name }: Host, reason: DownReason): void {
    if (reason === 'battery empty') this.emptied.add(name);
  }

  onEvent({ name, nowMs }: Host, event: TraceEvent): void {
    if (event.event === 'alarm' && name === FAULTY && nowMs >= this.fromMs)
      this.alarms.add(event.code);
  }
}
