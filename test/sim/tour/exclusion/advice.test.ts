import { describe, expect, test } from 'vitest';
import { PROFILES } from '../../../../sim/tour/profiles.ts';
import type { ExclusionRow, Outcome } from '../../../../sim/tour/rows.ts';
import { adviceFor } from '../../../../sim/tour/text.ts';

const fine: Outcome = { strike: 'loss', safe: true, live: true, recoveryMs: 5 };

function row(algorithm: string, part: Partial<ExclusionRow>): ExclusionRow {
  return {
    algorithm,
    robots: 5,
    medium: 'broadcast',
    profile: 'lan',
    fairness: 1,
    churn: null,
    framesPerEntry: 4,
    bytesPerEntry: 100,
    aloneFramesPerEntry: 4,
    clientDelayMs: 3,
    syncDelayMs: 1,
    waitP50Ms: 1,
    waitP99Ms: 1,
    waitMaxMs: 1,
    entriesPerMinute: 60,
    channelShare: null,
    idleFramesPerMinute: 0,
    theory: { formula: '4', frames: 4 },
    outcomes: [fine],
    struckRobots: 7,
    ...part,
  };
}

const cheapButStuck = row('cheap', { framesPerEntry: 1, outcomes: [{ ...fine, live: false }] });
const dear = row('dear', { framesPerEntry: 9 });

describe('the advice for a profile', () => {
  const [lan] = PROFILES.lan;

  test('names the cheapest algorithm that survives all faults, and the cost of safety', () => {
    expect(adviceFor(lan!, [cheapButStuck, dear, row('right', {})])).toMatchInlineSnapshot(
      `"Recommended for lan: right (4 frames per entry). It stayed safe and kept making progress under every tested fault. If failures are not a concern, cheap performs better (1 frame per entry)."`,
    );
  });

  test('states when the only suitable algorithm is also the cheapest', () => {
    expect(
      adviceFor(lan!, [row('right', { framesPerEntry: 0.5 }), cheapButStuck]),
    ).toMatchInlineSnapshot(
      `"Recommended for lan: right (0.5 frames per entry). It is the only algorithm that stayed safe and kept making progress under every tested fault. No fair alternative performs better."`,
    );
  });

  test('rejects an algorithm that keeps admitting the same robot', () => {
    const greedy = row('greedy', { framesPerEntry: 0.1, fairness: 0.3 });
    expect(adviceFor(lan!, [greedy, dear])).toMatch(/^[^:]*: dear \(/);
    expect(adviceFor(lan!, [greedy, cheapButStuck])).toMatch(/^[^:]*: greedy \(/);
  });

  test('ranks by delay where that matters', () => {
    const [room] = PROFILES['ar-room'];
    const quick = row('quick', { framesPerEntry: 20, clientDelayMs: 1 });
    expect(adviceFor(room!, [dear, quick])).toMatch(/^[^:]*: quick \(/);
  });

  test('names no algorithm if none survives all faults or admits a robot', () => {
    expect(adviceFor(lan!, [cheapButStuck])).toBeNull();
    expect(adviceFor(lan!, [row('stuck', { framesPerEntry: null, fairness: null })])).toBeNull();
  });
});
