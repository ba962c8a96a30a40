/** A fleet with one faulty robot, and the judge of the benchmark `faulty`. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { batteryDay, HOUR_MS } from '../battery-day.ts';
import { harmOf } from './faulty-robot.ts';
import { faultySiteOf, type RobotDefect, siteOf } from './sites.ts';

const SITE = siteOf({ seed: 1, robots: 2, pads: 1, guard: 'controller', restShare: 0.1 }, 'none');

/** The robot runs empty while its gauge still shows 65 %. */
function withOverreading(member: string) {
  const script = [{ do: 'offset-gauge', atMs: 1000, member, points: 65, forMs: null }] as const;
  return harmOf(nodeCrypto, { ...SITE, script });
}

test('another robot that runs empty counts once, and r1 has its usual share of the pad', () => {
  const padShare = expect.closeTo(1.5 / (8 + 1.5), 1);
  expect(withOverreading('r2')).toMatchObject({
    avoidablyEmpty: 1,
    isFaultyEmpty: false,
    padShare,
  });
});

test('an empty r1 does not count as harm to the others', () => {
  expect(withOverreading('r1')).toMatchObject({ avoidablyEmpty: 0, isFaultyEmpty: true });
});

describe.each([false, true])('with sensor: %s', (sensor) => {
  /** The robots work for four hours, so that the pad has no time to spare. */
  function yard(robots: number, defect: RobotDefect) {
    const site = { seed: 3, robots, pads: 1, guard: 'controller', restShare: 0.6 } as const;
    const battery = { sensor, workMs: 4 * HOUR_MS, chargeMs: 1.5 * HOUR_MS };
    const day = faultySiteOf({ ...site, sensor, hasCharged: false }, defect);
    return { ...day, battery, forMs: 12 * HOUR_MS };
  }

  test.each([
    ['gauge at 0', 'gauge-stuck'],
    ['gauge at 25', 'gauge-stuck'],
    ['always slips', 'charge-interrupted'],
    ['never conducts', 'contacts-failed'],
  ] as const)('%s: the robot raises %s, and empties no other', (defect, code) => {
    const { avoidablyEmpty, failure, alarms, padShare } = harmOf(nodeCrypto, yard(4, defect));
    expect([avoidablyEmpty, failure]).toEqual([0, null]);
    expect(alarms).toContain(code);
    expect(padShare).toBeLessThan(1 / 4);
  });

  test('a first change from about 30 to 0 is not taken for the step of a coarse gauge', () => {
    const day = yard(4, 'gauge at 0');
    const battery = { ...day.battery, chemistry: 'li-ion', gauge: 'voltage' } as const;
    const { avoidablyEmpty, alarms } = harmOf(nodeCrypto, { ...day, seed: 1021, battery });
    expect([avoidablyEmpty, alarms.includes('gauge-stuck')]).toEqual([0, true]);
  });

  test('a robot that slips after 5 minutes docks again within 15 more, without an alarm', () => {
    const { all, alarms } = batteryDay(yard(1, 'slips once'));
    const [first, second] = all('dock');
    expect(second!.minute - first!.minute).toBeLessThan(5 + 15);
    expect(all('leave')[1]!.percent).toBeGreaterThanOrEqual(89);
    expect(alarms).toEqual([]);
  });

  test('a charger that fails and is repaired is blamed on no robot', () => {
    const script = [{ do: 'dead-charger', pad: 'p1', atMs: 0, forMs: 3 * HOUR_MS }] as const;
    const { alarms, outcomes } = batteryDay({ ...yard(3, 'slips once'), script });
    // Without power, a robot may run empty on its way to the pad.
    const consequences = [
      'battery-critical',
      ...(outcomes.ranEmpty > 0 ? ['robot-left-on-pad'] : []),
    ];
    expect(new Set(alarms.filter((code) => !consequences.includes(code)))).toEqual(
      new Set(['no-charge']),
    );
  });
});
