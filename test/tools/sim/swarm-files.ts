/** Swarm files for the tests of `roost sim -c`. Their key, programs and devices do not exist. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';

export const robots = (count: number, stem = 'bot') =>
  Array.from({ length: count }, (_, index) => ({ id: `${stem}${index + 1}`, board: 'virtual' }));

export const pad = (id: string, more: object = {}) => ({ id, board: 'virtual', ...more });

/** Slow heartbeats make a day take a fraction of a second. */
export const QUICK = { beatMs: 30_000, leaseMs: 150_000 };

/** Writes a small swarm with the given settings replaced, and returns the file's path. */
export function writeSwarm(folder: string, name: string, settings: object = {}): string {
  const swarm = {
    swarm: 'yard',
    zone: 'main',
    key: { file: './missing.key' },
    radio: { mqtt: 'mqtt://localhost:1' },
    timing: QUICK,
    robots: robots(3),
    pads: [pad('dock')],
    ...settings,
  };
  const path = join(folder, name);
  writeFileSync(path, stringify(swarm));
  return path;
}
