import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { roostGroup } from '../../../../sim/tour/baselines/exclusion/roost-group.ts';
import { PROFILES } from '../../../../sim/tour/profiles.ts';
import { worldOf } from '../../../../sim/tour/world.ts';

test('a crash in Roost aborts the comparison instead of counting as a result', () => {
  const setup = { profile: PROFILES.lan[0]!, robots: 3, medium: 'broadcast', seed: 1 } as const;
  const { world } = worldOf(setup);
  // No frame has room for half a millisecond.
  const timing = { ...world.timing, leaseMs: world.timing.leaseMs + 0.5 };
  const listener = { onEnter: () => {}, onExit: () => {} };
  const group = roostGroup(nodeCrypto, { ...world, timing }, listener);
  world.schedule.after(5000, () => group.request(0));
  expect(() => world.schedule.run(60_000)).toThrow(
    /^the simulated Roost swarm failed .*\bp1\b.*: malformed$/,
  );
});
