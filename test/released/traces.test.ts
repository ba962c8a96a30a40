/** Traces of a release are replayed, also those that it could not read back itself. */

import { describe, expect, test } from 'vitest';
import { replay } from '../sim/replay/storms.ts';
import { RELEASES } from './releases.ts';

describe.each(RELEASES)('of release $name', (release) => {
  test.each(release.files('traces'))('%s', (name) => {
    const lines = release.unpacked(`traces/${name}`).toString().trimEnd().split('\n');
    const children = lines.filter((line) => line.includes('"event":"life"'));
    const result = replay(lines);
    expect(result.lives).toBe(children.length);
    expect(result.steps).toBeGreaterThan(0);
    // The protocol may do better by now; who is who has not changed.
    for (const { expected, got } of result.differences)
      if (got && expected.event === got.event) expect(got.sender).toBe(expected.sender);
  });
});
