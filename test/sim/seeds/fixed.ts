/** The storms that the gate and the area `seeds` play. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { SOMETIMES } from '../../../sim/checks/sometimes.ts';
import { seedsUpTo } from '../../support/seed.ts';
import type { Cover } from './cover.ts';
import { nameOf, type Storm } from './storm.ts';

export interface FixedStorm extends Storm {
  /** The gate plays the seeds up to this one. */
  readonly gate: number;
  /** The seeds after the gate's, up to this one, are the candidates for the area. */
  readonly last: number;
  /** States that the area must reach, however few candidates do. */
  readonly required?: readonly string[];
}

/** Only `bodies` has dead chargers, without which this rare state hardly occurs. */
const NO_CHARGE = 'no-charge-left';
const OTHER_RARE_STATES = Object.keys(SOMETIMES).filter((name) => name !== NO_CHARGE);

export const FIXED_STORMS: readonly FixedStorm[] = [
  { mix: 'owners', faults: ['everything'], gate: 20, last: 140 },
  { mix: 'large', faults: ['everything'], gate: 0, last: 20 },
  { mix: 'large', faults: ['all'], gate: 6, last: 64, required: OTHER_RARE_STATES },
  { mix: 'large', faults: ['bodies'], gate: 6, last: 35, required: [NO_CHARGE] },
  { mix: 'large', faults: ['all', 'bodies'], gate: 0, last: 20 },
  { mix: 'large', faults: ['all', 'charging-rules'], gate: 2, last: 17 },
  { mix: 'large', faults: ['all', 'disks'], gate: 0, last: 20 },
];

const FILE = join(import.meta.dirname, 'covers.yaml');

export function candidatesOf({ gate, last }: FixedStorm): number[] {
  return seedsUpTo(last).slice(gate);
}

/** The seeds to try for a state that the cover no longer reaches. */
export function sparesOf(storm: FixedStorm): number[] {
  return candidatesOf({ ...storm, last: 5 * storm.last });
}

function readFile(): Record<string, Record<keyof Cover, string>> {
  return parse(readFileSync(FILE, 'utf8'));
}

/** A storm without a recorded cover plays all of its candidates. */
export function readCover(storm: FixedStorm): Cover {
  const recorded = readFile()[nameOf(storm)];
  return {
    seeds: recorded?.seeds.split(' ').map(Number) ?? candidatesOf(storm),
    states: [...(recorded?.states.split(' ') ?? []), ...(storm.required ?? [])],
  };
}

export function writeCover(storm: FixedStorm, { seeds, states }: Cover): void {
  const cover = { seeds: seeds.join(' '), states: states.join(' ') };
  const text = stringify({ ...readFile(), [nameOf(storm)]: cover }, { lineWidth: 100 });
  writeFileSync(FILE, `# Written by select.ts.\n${text}`);
}
