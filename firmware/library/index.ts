/** Entry point for programs that join a swarm themselves. bin/index.ts loads it on first use. */

export { BENCH_MISTAKE, benchLink, benchMemory } from './bench.ts';
export { type JoinRobotOptions, joinSwarm, runRobot } from './join-swarm.ts';
export { joinSwarmAsPad, type Power, type SwarmPad } from './join-swarm-as-pad.ts';
export type { JoinEnd, JoinOptions } from './member.ts';
export type { Motion, Motors, ProgramMotors, Status, WayMotion, Work } from './motors.ts';
export type { RobotStop, RobotTask, SwarmRobot, Turn } from './robot.ts';
export type { RunningRobot } from './run-robot.ts';
