/** Runs robots at real speed, with the timing of `roost init`, that all need a short charge. */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { Run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Observer } from '../../sim/world/observer.ts';

export const MINUTE_MS = 60_000;

export function lowSwarm({ script = [], ...parts }: Partial<Scenario>, lowAtMs = 100) {
  const scenario = scenarioWith({
    timing: 'wifi',
    speed: 1,
    leaveMs: 10_000,
    forMs: 10 * MINUTE_MS,
    bodies: {
      workMs: 480 * MINUTE_MS,
      chargeMs: 2 * MINUTE_MS,
      driveMs: MINUTE_MS,
      differ: 0.15,
      restShare: 0.1,
    },
    script: [{ do: 'set-batteries', atMs: lowAtMs, percent: 25 }, ...script],
    ...parts,
  });
  const dockings: { robot: string; pad: number | null; atMs: number; frames: number }[] = [];
  const alarms = new Set<string>();
  let frames = 0;
  const observer: Observer = {
    onSay: () => frames++,
    onDock: ({ name, body, nowMs }) =>
      dockings.push({ robot: name, pad: body!.onPad, atMs: nowMs, frames }),
    onEvent: ({ name }, event) => event.event === 'alarm' && alarms.add(`${name} ${event.code}`),
  };
  const run = new Run(scenario, { crypto: nodeCrypto, observe: () => [observer] });
  run.advance();
  const stateOf = (name: string) => run.zones[0]!.swarm.hostOf(name)!.role!.describe();
  return { ...run.result(), dockings, alarms: [...alarms], stateOf };
}
