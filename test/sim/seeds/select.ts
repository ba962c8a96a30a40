/**
 * Plays every candidate seed, and records the cover of each storm in covers.yaml.
 *
 *   node test/sim/seeds/select.ts [FAULTS...]      for example all,bodies; default: every storm
 */
import { coverOf } from './cover.ts';
import { candidatesOf, FIXED_STORMS, writeCover } from './fixed.ts';
import { playSeed } from './states.ts';
import { nameOf } from './storm.ts';

const names = FIXED_STORMS.map(({ faults }) => faults.join(','));
const wanted = process.argv.length > 2 ? process.argv.slice(2) : names;
if (wanted.some((name) => !names.includes(name))) {
  console.error(`unknown storm; use any of: ${[...new Set(names)].join(' ')}`);
  process.exit(2);
}

for (const storm of FIXED_STORMS.filter(({ faults }) => wanted.includes(faults.join(',')))) {
  const played = candidatesOf(storm).map((seed) => playSeed(storm, seed));
  // A selection must not hide a failure by dropping its seed.
  const failed = played.filter(({ failure }) => failure).map(({ seed }) => seed);
  if (failed.length > 0) throw new Error(`${nameOf(storm)}: first fix the failing seeds ${failed}`);
  const cover = coverOf(played);
  writeCover(storm, cover);
  console.log(`${nameOf(storm)}: kept ${cover.seeds.length} of ${played.length} seeds`);
}
