/** The seed of every random choice in the tests. The scheduled workflow sets `ROOST_SEED` to vary it. */

const given = process.env.ROOST_SEED || '1';
if (!/^\d{1,9}$/.test(given))
  throw new Error(`ROOST_SEED=${given} is not a valid seed; use a whole number of up to 9 digits`);

export const SEED: number = Number(given);
