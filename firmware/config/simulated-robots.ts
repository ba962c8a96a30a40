/** Detects simulated robots among real ones. That is valid in a trial, but rarely meant for a fleet. */

import { listedRobots } from '../../src/protocol/index.ts';
import type { SwarmConfig } from './swarm-config.ts';

const MAX_LISTED = 5;

/** Returns one warning, or none if all robots are simulated or all are real. */
export function simulatedAmongReal(zones: readonly SwarmConfig[]): string[] {
  const simulated = new Set<string>();
  const real = new Set<string>();
  for (const { roster, boards } of zones)
    for (const { id } of listedRobots(roster))
      (boards.get(id)?.kind === 'virtual' ? simulated : real).add(id);
  if (simulated.size === 0 || real.size === 0) return [];
  return [
    `${subject([...simulated])} simulated (board: virtual), but ${subject([...real])} real; ` +
      'a simulated robot reserves pads and drives no hardware, so set board for every real robot',
  ];
}

function subject(ids: readonly string[]): string {
  const more = ids.length > MAX_LISTED ? ` and ${ids.length - MAX_LISTED} more` : '';
  return `${ids.slice(0, MAX_LISTED).join(', ')}${more} ${ids.length === 1 ? 'is' : 'are'}`;
}
