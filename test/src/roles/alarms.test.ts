import { expect, test } from 'vitest';
import { CANNOT_DOCK, NO_CHARGE, NO_GAIN, NO_MAJORITY, OCCUPIED_WITHOUT_LEASE } from './alarms.ts';

test('the wording of the alarms that other tests wait for', () => {
  const texts = { CANNOT_DOCK, NO_CHARGE, NO_GAIN, NO_MAJORITY, OCCUPIED_WITHOUT_LEASE };
  expect(texts).toMatchInlineSnapshot(`
    {
      "CANNOT_DOCK": "r1 cannot dock at p1: it misses the contacts",
      "NO_CHARGE": "no charge flows on p1",
      "NO_GAIN": "charge flows on p1, and the battery gauge does not rise",
      "NO_MAJORITY": "no majority of the robots is in reach: there is no leader, and each pad serves the robots that it hears",
      "OCCUPIED_WITHOUT_LEASE": "something stands on the pad without a lease",
    }
  `);
});
