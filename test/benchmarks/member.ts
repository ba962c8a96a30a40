/**
 * Measures the CPU time per received frame in a small and a large swarm, by repeatedly replaying
 * the inputs of one simulated robot.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { Run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Observer } from '../../sim/world/observer.ts';
import type { RoleInput } from '../../src/roles/role.ts';
import { createRole, type Incarnation } from '../../src/runtime/incarnation.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const SIZES = [5, 64] as const;
const ROUNDS = 15;
/** Until then the compiler is busy. */
const WARM_ROUNDS = 3;
/** Robots live so many times faster than real ones. */
const SPEED = 10;
const FOR_MS = 1_800_000;
const ROBOT = 1;

interface RecordedInputs {
  readonly incarnation: Incarnation;
  readonly steps: readonly { readonly input: RoleInput; readonly atMs: number }[];
}

export async function member(): Promise<Figure[]> {
  const inputs = SIZES.map(recordInputs);
  const costs = SIZES.map((): number[] => []);
  for (let round = 0; round < WARM_ROUNDS + ROUNDS; round += 1)
    for (const [index, each] of inputs.entries()) {
      const cost = microsecondsByFrame(each);
      if (round >= WARM_ROUNDS) costs[index]!.push(cost);
    }
  return SIZES.map((robots, index) =>
    figure(`${robots} robots: CPU time per received frame`, 'µs', costs[index]!),
  );
}

function recordInputs(robots: number): RecordedInputs {
  let incarnation: Incarnation | null = null;
  const steps: { input: RoleInput; atMs: number }[] = [];
  const listener: Observer = {
    onStart({ index, role }) {
      if (index !== ROBOT || !role) return;
      const step = role.step.bind(role);
      role.step = (input, atMs) => {
        steps.push({ input, atMs });
        return step(input, atMs);
      };
    },
    onEvent({ index }, event) {
      if (index === ROBOT && event.event === 'life') incarnation = event;
    },
  };
  const scenario = scenarioWith({ robots, speed: SPEED, forMs: FOR_MS });
  new Run(scenario, { crypto: nodeCrypto, traceFrames: true, observe: () => [listener] }).advance();
  progress(`member, ${robots} robots: recorded ${steps.length} inputs for one robot`);
  return { incarnation: incarnation!, steps };
}

/** Of the second half: in the first one everybody starts. */
function microsecondsByFrame({ incarnation, steps }: RecordedInputs): number {
  const role = createRole(incarnation);
  const half = steps.length >> 1;
  for (const { input, atMs } of steps.slice(0, half)) role.step(input, atMs);
  const rest = steps.slice(half);
  const before = process.cpuUsage();
  for (const { input, atMs } of rest) role.step(input, atMs);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / rest.filter(({ input }) => input.type === 'message').length;
}
