import { expect, test } from 'vitest';
import { ChannelSchedule } from '../../../src/radio/channel-schedule.ts';
import { endToEndMs } from '../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';

const BYTES = 40;
const FRAME_MS = endToEndMs(RADIO_PROFILES.hc12, BYTES);

test('a frame that would wait for more than eight others is dropped', () => {
  const schedule = new ChannelSchedule(RADIO_PROFILES.hc12, false);
  for (let ahead = 0; ahead < 9; ahead += 1)
    expect(schedule.reserve(BYTES, ahead)).toBeCloseTo(ahead * FRAME_MS);
  expect(schedule.reserve(BYTES, 9)).toBeNull();
});

test('an unscheduled frame waits until a random time after the backlog', () => {
  const schedule = new ChannelSchedule(RADIO_PROFILES.hc12, false);
  schedule.reserve(BYTES, 0);
  expect(schedule.retryAtMs(1, 0)).toBeCloseTo(FRAME_MS);
  expect(schedule.retryAtMs(1, 0.5)).toBeCloseTo(5 * FRAME_MS);
  expect(schedule.retryAtMs(FRAME_MS, 0.5)).toBeNull();
});
