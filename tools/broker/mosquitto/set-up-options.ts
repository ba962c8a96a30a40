/** The options for setting up a Mosquitto broker. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';

export interface SetUpOptions {
  /** All zones that use this broker. */
  readonly zones: readonly SwarmConfig[];
  /** The first zone, which supplies the swarm's name and file. */
  readonly config: SwarmConfig;
  /** Absolute. */
  readonly folder: string;
  /** The names and addresses of the broker's machine. The first is the primary one. */
  readonly hosts: readonly string[];
  readonly port: number;
  readonly nowMs: number;
}
