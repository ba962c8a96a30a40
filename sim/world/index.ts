/** Entry point for the simulated swarm. */

export type { Swarm } from './swarm.ts';
