/** `roost/testing`: runs your program on the simulated floor from any test runner (docs/start/test.md). */

import {
  type Failure,
  type LogLine,
  type SimulatedRobot,
  Simulation,
} from '../sim/testing/index.ts';
import type { OperatorVerb } from '../src/roles/member/orders.ts';
import { loadSetup, type SetupOptions } from '../tools/test/setup.ts';

export type { Failure, LogLine, SensorName, SimulatedRobot } from '../sim/testing/index.ts';

export interface SimulateOptions extends Partial<SetupOptions> {
  /** The default is 1. */
  readonly seed?: number;
}

/** A swarm on the floor. Declare it with `using`, or call `close`. */
export interface SimulatedFloor extends Disposable {
  /** Each robot is also a property, such as `floor.r1`. */
  readonly [id: `r${number}`]: SimulatedRobot;
  readonly robots: readonly SimulatedRobot[];
  /** The codes of the present alarms and faults of all members. */
  readonly alarms: readonly string[];
  /** All that have occurred, the earliest first. */
  readonly failures: readonly Failure[];
  /** The latest mishaps, and the latest output of the programs. */
  readonly log: readonly LogLine[];
  /** The time since the start. */
  readonly seconds: number;
  robot(id: string): SimulatedRobot;
  /** Sends an operator's command to a robot or a pad. Rejects if the member refuses it. */
  command(id: string, verb: OperatorVerb, options?: { readonly moved?: string }): Promise<void>;
  /** Lets this time pass, such as `90s` or `5min`. */
  run(time: string): Promise<void>;
  /** Rejects if the condition does not hold within this time. The default is `10min`. */
  until(condition: () => unknown, within?: string): Promise<void>;
  close(): void;
}

/** Switches the swarm on, and resolves when its members run. Virtual time passes only while you await the floor. */
export async function simulate({
  seed = 1,
  ...options
}: SimulateOptions = {}): Promise<SimulatedFloor> {
  const simulation = await Simulation.start(loadSetup({ config: 'swarm.yaml', ...options }), seed);
  const robots = simulation.robots.filter(({ id }) => !(id in simulation));
  return Object.assign(simulation, Object.fromEntries(robots.map((robot) => [robot.id, robot])));
}
