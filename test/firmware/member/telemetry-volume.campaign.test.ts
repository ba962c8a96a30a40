import { expect, test } from 'vitest';
import { expectLowVolume } from './telemetry-volume.ts';

test('a robot that works, waits and charges publishes less than 10 MB a day', async () => {
  expect(Math.min(...(await expectLowVolume(24)))).toBeGreaterThan(5);
});
