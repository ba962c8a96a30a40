/** The swarm of the monitor benchmark: one zone that is recorded, and the copies that are played. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadZones } from '../../../firmware/config/load.ts';
import { loadKeyFile } from '../../../firmware/member/index.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';

export const SWARM = 'bench';
/** A robot works for 90 minutes and charges for 30, so this many robots keep the pads busy. */
export const ROBOTS_PER_ZONE = 20;
export const PADS_PER_ZONE = 5;
export const RECORDED_ZONE = 'hall-0';
export const ZONES: readonly string[] = Array.from({ length: 100 }, (_, at) => `hall-${at + 1}`);

interface SwarmFile {
  readonly path: string;
  readonly zones: readonly SwarmConfig[];
}

/** Writes a swarm file with default settings, and its key. `batteries` are levels at the start. */
export function writeSwarm(
  folder: string,
  url: string,
  zones: readonly string[],
  batteries: readonly number[] = [],
): SwarmFile {
  const robots = Array.from({ length: ROBOTS_PER_ZONE }, (_, index) => {
    const battery = batteries[index];
    const board = battery === undefined ? 'virtual' : `{ virtual: { battery: ${battery} } }`;
    return `  - { id: "%zone-r${index + 1}", board: ${board} }`;
  });
  const lines = [
    `swarm: ${SWARM}`,
    'key: { file: ./swarm.key }',
    `radio: { mqtt: "${url}" }`,
    `telemetry: { mqtt: "${url}" }`,
    'robots:',
    ...robots,
    `pads: [{ ids: "%zone-p1..${PADS_PER_ZONE}", board: virtual }]`,
    'zones:',
    ...zones.map((zone) => `  ${zone}:`),
  ];
  const path = join(folder, 'swarm.yaml');
  writeFileSync(path, `${lines.join('\n')}\n`);
  writeNewKey(join(folder, 'swarm.key'));
  return { path, zones: loadZones(path) };
}

export function codecOf(config: SwarmConfig): FrameCodec {
  const { swarm, zone, roster } = config;
  const { ring } = loadKeyFile(config);
  return new FrameCodec({ crypto: nodeCrypto, ring, swarm, zone, roster });
}

/** Every id starts with the name of its zone, so this renames the members too. */
export function renamed(text: string, zone: string): string {
  return text.replaceAll(RECORDED_ZONE, zone);
}
