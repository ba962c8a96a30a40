/** The configuration of a simulated swarm. */

import type { GuardName, Roster, Timing } from '../../src/protocol/index.ts';
import type { RadioProfile } from '../../src/radio/profile.ts';
import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import type { BodyPace } from '../../src/roles/index.ts';
import type { SimulatedBody } from './body.ts';
import type { FleetOptions } from './fleet.ts';
import type { Host } from './host.ts';

/** The settings that a scenario passes to each of its swarms unchanged. */
export interface SwarmSettings extends FleetOptions {
  /** 0 .. 2^32-1. */
  readonly seed: number;
  /** Per zone: r1, r2 ... A robot's number is its rank. */
  readonly robots: number;
  /** How many robots, the last ones, are not members until an operator adds them. Default: 0. */
  readonly late?: number;
  /** How many robots before those are visitors, which charge but never vote or lead. Default: 0. */
  readonly visitors?: number;
  /** Per zone: p1, p2 ... */
  readonly pads: number;
  /** Per zone: w1, w2 ... Each pad is reached through its own and the next, in a ring. Default: 0. */
  readonly corridors?: number;
  /**
   * Who admits robots to the pads. With `robots` the pads are passive and not members. If there are
   * corridors, pads always have controllers and this applies to the corridors.
   */
  readonly guard: GuardName;
  /** The members of a swarm file, which must agree with the counts. A scenario file cannot express it. */
  readonly roster?: Roster | undefined;
  /** Robots are identical and get their slots at run time. Spare slots cover lost disks (`spareSlots`). */
  readonly anonymous: boolean;
  /**
   * The member that relays reports and commands. The radio must be a shared channel, and the only
   * link. A scenario file cannot express it.
   */
  readonly gateway?: string | undefined;
  /** Maximum rate error of the clocks, as a fraction. */
  readonly drift: number;
  /** How many times faster than real ones the bodies run. */
  readonly speed: number;
  /** Null for the default bodies, which vary slightly around `USUAL_PACE`. */
  readonly bodies: Bodies | null;
  readonly charging: ChargingSettings;
  /** L2: how often a request may be overtaken. */
  readonly maxOvertakes: number;
}

export interface SwarmOptions extends SwarmSettings {
  readonly zone: string;
  readonly radio: RadioProfile;
  /** Further links besides `radio`. */
  readonly links?: readonly RadioProfile[];
  readonly timing: Timing;
  /** Bodies may get defects: they collide on a pad, and S8, S9, L5 and L6 are checked. */
  readonly imperfectBodies?: boolean;
  /** Maximum duration of a save. */
  readonly diskMs: number;
  readonly traceFrames: boolean;
  /** The Roost version, for traces. */
  readonly version: string;
  /** Null for the standard `RobotBody`. */
  readonly makeBody: ((host: Host) => SimulatedBody) | null;
}

export interface Bodies extends BodyPace {
  /** Each robot's work time differs from `workMs` by up to this fraction. */
  readonly differ: number;
}
