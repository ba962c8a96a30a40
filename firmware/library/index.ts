/** Entry point for programs that join a swarm themselves. bin/index.ts loads it on first use. */

export { BENCH_MISTAKE, benchLink, benchMemory } from './bench.ts';
export { type JoinRobotOptions, joinSwarm } from './join-swarm.ts';
export { joinSwarmAsPad, type Power, type SwarmPad } from './join-swarm-as-pad.ts';
export type { JoinEnd, JoinOptions } from './member.ts';
export type { Motion, Motors, WayMotion, Work } from './motor-driver.ts';
export type { RobotStop, RobotTask, SwarmRobot, Turn } from './robot.ts';
export { type RunningRobot, runRobot } from './run-robot.ts';
