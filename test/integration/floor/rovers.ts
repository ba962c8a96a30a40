/** The example rover, and variants that lack one of its abilities. */

import { readFileSync } from 'node:fs';
import { exampleFile } from '../../../tools/init/own-program.ts';

/** Changes to the example's source. */
const VARIANTS = {
  example: ['', ''],
  'without lining up': ['roost.is_next()', 'False'],
  'without make_way': ['def make_way', 'def unused'],
  'without in_lane': ['in_lane', 'is_near_dock'],
} as const;

export type RoverVariant = keyof typeof VARIANTS;

export function roverSource(variant: RoverVariant): string {
  const [from, to] = VARIANTS[variant];
  return readFileSync(exampleFile('floor/rover.py'), 'utf8').replaceAll(from, to);
}
