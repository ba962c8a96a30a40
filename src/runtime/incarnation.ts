/**
 * The complete initial state of one incarnation of a member. Everything later is an input, so this
 * state and the inputs reproduce the same outputs on any machine. Traces record it as `incarnation`.
 */
import type { Durable, MemberConfig } from '../protocol/index.ts';
import type { ChargingSettings } from '../roles/charging/index.ts';
import type { BodyReport, Learned, PadReport, Role } from '../roles/index.ts';
import { PadController, Robot } from '../roles/index.ts';

interface Start {
  /** The version of Roost that runs the member. */
  readonly roost: string;
  readonly config: MemberConfig;
  /** The stored state at the start. */
  readonly durable: Durable;
  /** 32 random bits. */
  readonly seed: number;
}

interface RobotIncarnation extends Start {
  readonly role: 'robot';
  readonly charging: ChargingSettings;
  /** The body's report when the role was created. */
  readonly report: BodyReport;
  /** What an earlier incarnation has learned about the battery. */
  readonly learned?: Learned | undefined;
}

interface PadIncarnation extends Start {
  readonly role: 'pad';
  readonly report: PadReport;
  /** These two are the settings under `charging`. */
  readonly approachMs?: number | undefined;
  readonly standbyPower?: boolean | undefined;
}

/** Contains no keys, so that a trace can be shared. */
export type Incarnation = RobotIncarnation | PadIncarnation;

/** Creates the role in its initial state. */
export function createRole(incarnation: Incarnation): Role {
  const { config, durable, seed } = incarnation;
  switch (incarnation.role) {
    case 'robot':
      return new Robot(
        config,
        durable,
        seed,
        incarnation.charging,
        incarnation.report,
        incarnation.learned,
      );
    case 'pad':
      return new PadController(
        config,
        durable,
        seed,
        incarnation.report,
        incarnation.standbyPower,
        incarnation.approachMs,
      );
  }
}
