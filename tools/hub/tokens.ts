/** The monitor's token file in a swarm with a hub. It is beside the swarm file, on the hub too. */

import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';

export const TOKENS_FILE = 'monitor.tokens';

export function tokensPath({ file }: Pick<SwarmConfig, 'file'>): string {
  return join(dirname(file), TOKENS_FILE);
}
