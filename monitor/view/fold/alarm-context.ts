/** The inputs of alarm evaluation: the swarm's records and its thresholds. */
import type { AlarmView, BrokerView } from '../view.ts';
import type { Registry } from './registry.ts';

export interface AlarmContext {
  readonly registry: Registry;
  readonly broker: BrokerView;
  /** When the connection was last lost, or when the hub started. */
  readonly brokerLostAtMs: number;
  /** The reasons for which the hub recently dropped messages. */
  readonly thrownAway: readonly string[];
  readonly startedAtMs: number;
  readonly criticalBelow: number;
  readonly silentAfterMs: number;
  readonly tokenBoundMs: number;
  readonly driftBoundPpm: number;
  readonly leaderGraceMs: number;
  /** The zones whose members can keep charging without their telemetry connection. */
  readonly outlastTelemetry?: ReadonlySet<string>;
  readonly nowMs: number;
}

/** Defaults for an alarm's subject. */
export const NO_SUBJECT = { zone: null, member: null, pad: null } satisfies Partial<AlarmView>;
