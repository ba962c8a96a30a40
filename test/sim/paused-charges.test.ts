/** A robot that charges by time must not take that time for a gain while its program reports a pause. */
import { expect, test } from 'vitest';
import { sampled } from '../support/campaign.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS, PACK } from './battery-day.ts';

/** The reading recovers by 12 points at rest, and stays that high during a pause. */
const VOLTS = { emptyVolts: 3.3, fullVolts: 4.1, sagVolts: 0.1 };

const CASES = (['alarm', 'paused'] as const).flatMap((how) =>
  [0.1, 3].flatMap((minute) => [25, 70].map((percent) => ({ how, minute, percent }))),
);

sampled(test, 4).each(CASES)(
  'a charge from $percent percent makes up for a pause that is reported as $how at minute $minute',
  ({ how, minute, percent }) => {
    const { all } = batteryDay({
      forMs: 2 * HOUR_MS,
      charging: { ...LEVELS, battery: { gauge: 'voltage', chargeMs: PACK.chargeMs! } },
      battery: { ...PACK, ...VOLTS, gauge: 'voltage', sensor: false },
      script: [
        { do: 'set-batteries', atMs: 0, percent },
        { do: 'charge-robot', robot: 'r1', atMs: 5000 },
        { do: 'pause-charge', member: 'r1', how, atMs: minute * MINUTE_MS, forMs: 25 * MINUTE_MS },
      ],
    });
    const leaves = all('leave').filter((leave) => leave.minute > all('dock')[0]!.minute);
    // The simulator counts a charge as complete within 10 points of its goal.
    expect(leaves[0]!.percent).toBeGreaterThanOrEqual(LEVELS.chargeTo - 10);
  },
);
