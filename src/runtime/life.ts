/**
 * The complete initial state of one incarnation of a member. Everything later is an input, so this
 * state and the inputs reproduce the same outputs on any machine. Traces record it as `life`.
 */
import type { Durable, MemberConfig } from '../protocol/index.ts';
import type { BodyReport, PadReport } from '../roles/body.ts';
import { PadController } from '../roles/pad.ts';
import { type Charging, Robot } from '../roles/robot.ts';
import type { Role } from '../roles/role.ts';

interface Start {
  /** The version of Roost that runs the member. */
  readonly roost: string;
  readonly config: MemberConfig;
  /** The stored state at the start. */
  readonly durable: Durable;
  /** 32 random bits. */
  readonly seed: number;
}

export interface RobotLife extends Start {
  readonly role: 'robot';
  readonly charging: Charging;
  /** The body's report when the role was created. */
  readonly report: BodyReport;
}

export interface PadLife extends Start {
  readonly role: 'pad';
  readonly report: PadReport;
}

/** Contains no keys, so that a trace can be shared. */
export type Life = RobotLife | PadLife;

/** Creates the role in its initial state. */
export function roleOf(life: Life): Role {
  const { config, durable, seed } = life;
  switch (life.role) {
    case 'robot':
      return new Robot(config, durable, seed, life.charging, life.report);
    case 'pad':
      return new PadController(config, durable, seed, life.report);
  }
}
