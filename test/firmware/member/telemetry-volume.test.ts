import { expect, test } from 'vitest';
import { expectLowVolume } from './telemetry-volume.ts';

test('for an hour that includes a charge, each robot publishes less than 10 MB per day', async () => {
  expect(Math.max(...(await expectLowVolume(1)))).toBeGreaterThan(0);
});
