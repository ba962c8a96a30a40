/** The seed of every random choice in the tests. `scripts/nightly` sets `ROOST_SEED` to vary it. */

const given = process.env.ROOST_SEED || '1';
if (!/^\d{1,9}$/.test(given))
  throw new Error(`ROOST_SEED=${given} is not a valid seed; use a whole number of up to 9 digits`);

export const SEED: number = Number(given);

/** The seeds from 1 to `count`. */
export function seedsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** The seeds from 1 to `count`, or a separate block of seeds for each other `ROOST_SEED`. */
export function seedBlock(count: number): number[] {
  return seedsUpTo(count).map((seed) => (Math.abs(SEED - 1) % 1_000_000) * 1000 + seed);
}
