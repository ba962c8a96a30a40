/** What a board must set up so that the user's program can run in the member's service. */

import { configError, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import type { EtcFile } from './named-files.ts';

/** Extra files for the deployment's `etc/`. */
export function accessFiles(_config: SwarmConfig, _id: string): EtcFile[] {
  return [];
}

/** Extra variables for member.env. */
export function accessVariables(_config: SwarmConfig, _id: string): Record<string, string> {
  return {};
}

/** Throws a ConfigError for what cannot work on any board. */
export function assertDeployable(config: SwarmConfig, id: string): void {
  const board = config.boards.get(id);
  if (board?.kind !== 'own' || board.run !== undefined) return;
  throw configError(
    shownPath(config.file),
    `${id} has board: own without run, so its board would have nothing to start`,
    'write board: { own: true, run: [node, ./rover.ts] }',
  );
}
