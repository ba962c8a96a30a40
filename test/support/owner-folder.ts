/** An owner's folder: a swarm file and its keys. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newKeyText, writeNewSecret } from '../../firmware/settings/key.ts';
import { newMasterText } from '../../tools/keys/master.ts';

/** Top-level settings as YAML. Undefined omits one. */
export type Settings = Readonly<Record<string, string | undefined>>;

const USUAL: Settings = {
  swarm: 'farm',
  zone: 'main',
  key: '{ file: ./swarm.key }',
  radio: '{ mqtt: "mqtt://hub" }',
  robots: '[{ id: r1, board: virtual }, { id: r2, board: virtual }]',
  pads: '[{ id: p1, board: virtual }]',
};

/** A swarm of r1, r2 and p1, unless `settings` differ. */
export function swarmText(settings: Settings = {}): string {
  const all = Object.entries({ ...USUAL, ...settings });
  return all.map(([key, value]) => (value === undefined ? '' : `${key}: ${value}\n`)).join('');
}

export function writeKeys(folder: string, { master = false } = {}): void {
  mkdirSync(folder, { recursive: true });
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  if (master) writeNewSecret(join(folder, 'swarm.master'), newMasterText());
}

/** Returns the path of the swarm file. */
export function writeSwarm(
  folder: string,
  settings?: Settings,
  keys?: { master: boolean },
): string {
  writeKeys(folder, keys);
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, swarmText(settings));
  return file;
}
