/** Plays a seed, and lists the states that it reaches. */

import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { type RunResult, run } from '../../../sim/run/run.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import { scenarioOf } from '../../../tools/sim/run-seed.ts';
import { type Storm, taskOf } from './storm.ts';

export interface PlayedSeed {
  readonly seed: number;
  readonly guard: string;
  /** Rare states, robots' transitions, exceptions of checks, injected faults and alarms. */
  readonly states: readonly string[];
  /** Frames delivered, which stand for CPU time but are the same on every computer. */
  readonly cost: number;
  readonly charges: number;
  readonly failure: RunResult['failure'];
}

export function playSeed(storm: Storm, seed: number): PlayedSeed {
  const scenario = scenarioOf(taskOf(storm), seed);
  const states = new Set<string>();
  const observer: Observer = {
    onFault: ({ fault }) => states.add(`fault:${fault}`),
    onEvent: (_, event) => {
      if (event.event === 'alarm' && event.code) states.add(`alarm:${event.code}`);
    },
  };
  const result = run(scenario, { crypto: nodeCrypto, observe: () => [observer] });
  for (const counts of [result.sometimes, result.transitions, result.exceptions])
    for (const [name, count] of Object.entries(counts)) if (count > 0) states.add(name);
  return {
    seed,
    guard: scenario.guard,
    states: [...states],
    cost: result.deliveries,
    charges: result.outcomes.chargesCompleted,
    failure: result.failure,
  };
}
