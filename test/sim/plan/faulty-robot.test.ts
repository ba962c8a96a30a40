/** The judge of the benchmark `faulty`. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { harmOf } from '../../../sim/plan/faulty-robot.ts';
import { siteOf } from '../../../sim/plan/sites.ts';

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
