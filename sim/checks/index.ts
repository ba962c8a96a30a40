/** Entry point for the safety and liveness checks. */

export { verdictOf } from './checks.ts';
export { SOMETIMES } from './sometimes.ts';
