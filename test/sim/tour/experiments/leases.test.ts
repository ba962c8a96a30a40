import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { describeEvent } from '../../../../monitor/viewer/describe-event.ts';
import { runLateAdmission } from '../../../../sim/tour/experiments/leases.ts';
import {
  type PauseResult,
  type PauseScenario,
  runPausedHolder,
} from '../../../../sim/tour/experiments/paused-holder.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { record } from '../../../firmware/telemetry/gateway/reports/stage.ts';

const LEASE_MS = 2000;
/** How a story reports an admission, up to the name of the pad. */
const ENTERS = describeEvent(
  record('enter', { pad: 'p1', fence: [1, 1], until: 0 }),
  false,
)!.replace(/(?<=p1).*/, '');

describe.each([1, 2, 3, 4, 5])('when a lease holder pauses before it acts (seed %i)', (seed) => {
  const random = new RandomStream(seed, 'pauses');
  const between = (low: number, high: number): PauseScenario => ({
    seed,
    leaseMs: LEASE_MS,
    pauseMs: random.between(low, high),
  });
  const isRefused = ({ story }: PauseResult) =>
    story.some(({ text }) => /refuses (to admit )?r1/.test(text));

  test('a lease does not keep it off the pad when another robot is there', () => {
    expect(runPausedHolder(between(1600, 3400), false).together).toBe(2);
  });

  test('a fencing token keeps it off the pad', () => {
    const late = runPausedHolder(between(2100, 3400), true);
    expect(late.together).toBe(1);
    expect(isRefused(late)).toBe(true);
  });

  test('a fencing token does not help until the pad has seen a newer one', () => {
    expect(runPausedHolder(between(1600, 1900), true).together).toBe(2);
  });

  test('Roost stays safe for any length of the pause', () => {
    for (const accident of [between(0, 1500), between(1500, 2500), between(2500, 8000)]) {
      const { together, story } = runLateAdmission(nodeCrypto, accident);
      expect(together, `${accident.pauseMs} ms`).toBe(1);
      for (const robot of ['r1', 'r2'])
        expect(story.some(({ text }) => text.startsWith(`${robot} ${ENTERS}`))).toBe(true);
    }
    expect(isRefused(runLateAdmission(nodeCrypto, between(2100, 2900)))).toBe(true);
  });
});
