/** Tests an owner's program on the floor, for `roost test` and `roost/testing`. Start at simulation.ts. */

export type { SensorName } from '../floor/sensors.ts';
export { renderReplay } from './replay.ts';
export type { SimulatedRobot } from './robot.ts';
export { runSeed, type SeedPlan, type SeedResult, shrink } from './run-seed.ts';
export { isVirtual, type Setup } from './setup.ts';
export { type Failure, type LogLine, Simulation } from './simulation.ts';
