/** The configuration of a simulated swarm. */

import type { GuardName, Roster, Timing } from '../../src/protocol/index.ts';
import type { RadioProfile } from '../../src/radio/profile.ts';
import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import type { BodyPace } from '../../src/roles/index.ts';
import type { SimulatedBody } from './body.ts';
import type { FleetOptions } from './fleet.ts';
import type { Host } from './host.ts';

export interface SwarmOptions extends FleetOptions {
  readonly seed: number;
  readonly zone: string;
  readonly robots: number;
  /** How many robots, the last ones, are not members at the start. Default: 0. */
  readonly late?: number;
  /** How many robots before those are visitors, which charge but never vote or lead. Default: 0. */
  readonly visitors?: number;
  readonly pads: number;
  /** Replaces the roster that the counts describe, and must agree with them. */
  readonly roster?: Roster | undefined;
  /** Number of corridors that lead to the pads. Default: 0. */
  readonly corridors?: number;
  /** Who admits robots to the pads or, if there are corridors, to the corridors. */
  readonly guard: GuardName;
  /** Robots are identical and get their slots at run time. Some slots are spare (`spareSlots`). */
  readonly anonymous: boolean;
  readonly radio: RadioProfile;
  /** Further links besides `radio`. */
  readonly links?: readonly RadioProfile[];
  /** Relays reports and commands. `radio` must be a shared channel, and the only link. */
  readonly gateway?: string | undefined;
  readonly timing: Timing;
  /** Maximum rate error of the clocks, as a fraction. */
  readonly drift: number;
  /** How many times faster than real ones the bodies run. */
  readonly speed: number;
  /** Null for the default bodies. */
  readonly bodies: Bodies | null;
  /** Bodies may get defects: they collide on a pad, and S8, S9, L5 and L6 are checked. */
  readonly imperfectBodies?: boolean;
  readonly charging: ChargingSettings;
  readonly maxOvertakes: number;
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
