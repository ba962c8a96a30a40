/** Traces of storms in virtual time, for the tests of the replay. */

import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { version } from '../../../firmware/platform/manifest.ts';
import { ALL_FAULTS } from '../../../sim/faults/faults.ts';
import { type ReplayResult, TraceReplay } from '../../../sim/replay/trace-replay.ts';
import { Recording } from '../../../sim/run/recording.ts';
import { run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { TraceRecord } from '../../../src/runtime/trace.ts';

/**
 * A run of five robots with all faults, as the seed has them, or of what `more` says, and the records of its members and
 * of the world. Its second half is peace. Returns what went wrong, or null.
 */
export function storm(
  seed: number,
  forMs: number,
  onRecord: (record: TraceRecord) => void,
  more: Partial<Scenario> = {},
): string | null {
  const guard = seed % 2 === 0 ? 'robots' : 'controller';
  const scenario = scenarioWith({ seed, guard, faults: ALL_FAULTS, forMs, speed: 600, ...more });
  const { failure } = run(scenario, {
    crypto: nodeCrypto,
    traceFrames: true,
    version,
    observe: (swarm) => [new Recording(swarm, onRecord)],
  });
  return failure?.what ?? null;
}

/** The lines of its members. */
export function traceOf(seed: number, forMs = 24_000, more: Partial<Scenario> = {}): string[] {
  const lines: string[] = [];
  const keep = (record: TraceRecord) => {
    if (record.from !== 'world') lines.push(JSON.stringify(record));
  };
  const broken = storm(seed, forMs, keep, more);
  if (broken !== null) throw new Error(`seed ${seed}: ${broken}`);
  return lines;
}

export function replay(lines: readonly string[], only: string | null = null): ReplayResult {
  const replaying = new TraceReplay(only);
  for (const [index, text] of lines.entries())
    replaying.take({ text, number: index + 1, ended: true });
  return replaying.end();
}
