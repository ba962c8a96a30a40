/**
 * The lease experiment. A lease is a lock that expires, so that a dead holder cannot keep it (Gray
 * & Cheriton 1989). But a live holder may not notice that its lease has expired.
 */

import { columns } from '../../report/columns.ts';
import { type Experiment, SEED } from './experiment.ts';
import { runLateAdmission } from './late-admission.ts';
import { type PauseResult, type PauseScenario, storyText } from './pause-scenario.ts';
import { runPausedHolder } from './paused-holder.ts';

const LEASE_MS = 2000;
const STORY_PAUSE_MS = 2500;
const PAUSES_MS = Array.from({ length: 41 }, (_, step) => 100 * step);

export const leases: Experiment = {
  name: 'leases',
  run(crypto) {
    const ways: Readonly<Record<string, (accident: PauseScenario) => PauseResult>> = {
      'Lease only': (accident) => runPausedHolder(accident, false),
      'Lease with fencing token': (accident) => runPausedHolder(accident, true),
      Roost: (accident) => runLateAdmission(crypto, accident),
    };
    const after = (pauseMs: number): PauseScenario => ({ seed: SEED, leaseMs: LEASE_MS, pauseMs });
    const stories = Object.entries(ways).map(
      ([name, way]) => `${name}:\n${storyText(way(after(STORY_PAUSE_MS)).story)}`,
    );
    const rows = Object.entries(ways).map(([name, way]) => {
      const bad = PAUSES_MS.filter((pauseMs) => way(after(pauseMs)).together > 1);
      const range = bad.length === 0 ? 'none' : `${bad[0]! / 1000} to ${bad.at(-1)! / 1000} s`;
      return [name, range];
    });
    const head = ['method', 'unsafe pause lengths (0 to 4 s tested)'];
    return [...stories, columns(head, rows)].join('\n\n');
  },
};
