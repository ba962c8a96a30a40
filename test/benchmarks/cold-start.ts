/** Simulates a zone that is switched on with low batteries, on Wi-Fi with a limited throughput. */
import { lowSwarm, MINUTE_MS } from '../sim/slow-swarms.ts';
import { type Figure, figure } from './figures.ts';

const ZONES = [
  [8, 2000],
  [16, 2000],
  [32, 2000],
  [64, 2000],
  [24, 500],
] as const;
const SEEDS = [101, 102, 103, 104, 105];

export async function coldStart(): Promise<Figure[]> {
  return ZONES.flatMap(([robots, copiesPerSecond]) => {
    const name = `${robots} robots at ${copiesPerSecond} copies per second`;
    const firsts = SEEDS.map((seed) => {
      const zone = { seed, robots, pads: robots / 8, copiesPerSecond };
      const [first] = lowSwarm({ ...zone, radio: 'wifi', forMs: 3 * MINUTE_MS }).dockings;
      if (!first) throw new Error(`${name}: no robot docked with seed ${seed}`);
      return first;
    });
    return [
      figure(
        `${name}: first docking`,
        's',
        firsts.map(({ atMs }) => atMs / 1000),
      ),
      figure(
        `${name}: frames until then`,
        '',
        firsts.map(({ frames }) => frames),
      ),
    ];
  });
}
