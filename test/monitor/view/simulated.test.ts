/** A fold that receives a simulated swarm's telemetry agrees with the simulator. */
import { test } from 'vitest';
import { expectAgreementUnderFaults, FAST } from './simulated.ts';

test('with all faults, the fold shows who is on the pad and who waits', () => {
  expectAgreementUnderFaults({ seed: 2, forMs: 60_000 }, FAST);
});
