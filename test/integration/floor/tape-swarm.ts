/** Two rovers of `roost init --board johnny-five` on the tape floor, started with `roost up`. */

import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { intentionsOf } from '../../../tools/demo/floor-stage.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import { run } from '../processes/run.ts';
import { openTapeFloor } from './tape.ts';
import { watcherOf } from './watch.ts';

/** Lets a test find the program, and run a statement in one of its sensor's callbacks. */
const PROBE = `
const fs = process.getBuiltinModule('node:fs');
const trouble = \`trouble-\${process.env.ROOST_ID}\`;
fs.writeFileSync(\`pid-\${process.env.ROOST_ID}\`, String(process.pid));
gauge.on('data', () => {
  if (!fs.existsSync(trouble)) return;
  const statement = fs.readFileSync(trouble, 'utf8');
  if (statement === '') return;
  fs.rmSync(trouble);
  eval(statement);
});
`;

type TapeOptions = Parameters<typeof openTapeFloor>[0];

export type TapeSwarm = Awaited<ReturnType<typeof prepareTapeSwarm>>;

/** `roost` is the command, and `folder` a new directory, in which `init` creates the swarm. */
export async function prepareTapeSwarm(roost: string, options: TapeOptions, init?: () => unknown) {
  const { folder } = options;
  const at = (name: string): string => join(folder, name);
  const broker = await startBroker('127.0.0.1', 0);
  mkdirSync(folder, { recursive: true });
  const usual = ['init', folder, '--board', 'johnny-five', '--broker', broker.url];
  if (init) init();
  else execFileSync(roost, usual, { stdio: 'pipe' });
  const source = readFileSync(at('motors.ts'), 'utf8');
  writeFileSync(at('motors.ts'), source.replace(/'\/dev\/[^']*'/, "'uno-' + process.env.ROOST_ID"));
  appendFileSync(at('motors.ts'), PROBE);
  // The manual tells the owner of a voltage gauge to state this. The floor's packs fill in 4 h.
  const charge = `${Math.ceil((4 * 3600) / options.speed)}s`;
  appendFileSync(
    at('swarm.yaml'),
    `battery: { gauge: voltage, charge: ${charge}, measured: true }\n`,
  );
  const floor = await openTapeFloor(options);
  const { view, link } = watchSwarm([loadSwarm(at('swarm.yaml'))], 'floor');
  const watching = setInterval(() => {
    floor.intentions = intentionsOf(view(), floor.room);
  }, 200);
  const started: ReturnType<typeof run>[] = [];
  return {
    folder,
    floor,
    view,
    watch: watcherOf(floor),
    start(...args: string[]) {
      started.push(run('roost', ['env', '-C', folder, roost, ...args], { keepOutput: true }));
      return started.at(-1)!;
    },
    output: () => started.map((command) => command.log()).join(''),
    pidOf: (id: string) => Number(readFileSync(at(`pid-${id}`), 'utf8')),
    logOf: (id: string) => readFileSync(at(`state/logs/${id}.log`), 'utf8'),
    execute: (id: string, statement: string) => writeFileSync(at(`trouble-${id}`), statement),
    async close() {
      clearInterval(watching);
      for (const command of started) command.signal('SIGTERM');
      await Promise.all(started.map(({ ended }) => ended));
      floor.close();
      await link.close();
      await broker.close();
    },
  };
}

const MISHAPS: Readonly<
  Record<string, (swarm: TapeSwarm, rover: TapeSwarm['floor']['rovers'][number]) => unknown>
> = {
  'an exception': ({ execute }, { rover }) => execute(rover.id, 'undefined.length'),
  async 'a USB glitch'({ watch }, { port }) {
    await port.cut();
    await watch(2);
    await port.plug();
  },
  'a reset of the Arduino': (_, { board }) => board.reset(),
};

/** Returns the mishaps that have struck, each while a rover drove in the lane, one per charge. */
export async function runTapeShift(swarm: TapeSwarm, charges: number): Promise<string[]> {
  const { floor, watch } = swarm;
  const struck: string[] = [];
  const count = (): number => floor.judge.summary.charges;
  const mishaps = Object.entries(MISHAPS);
  swarm.start('up');
  for (let done = 0; done < charges; done = count()) {
    if (!(await watch(900, () => count() > done))) break;
    if (count() >= charges) break;
    const [name, strike] = mishaps[done % mishaps.length]!;
    // Departures and approaches alternate, and so do the phases at which each mishap strikes.
    const direction = done % 2 === 0 ? -1 : 1;
    const moving = await watch(900, () =>
      floor.rovers.find(
        ({ rover, wiring }) =>
          rover.lanes.length > 0 &&
          rover.pad === null &&
          wiring.duties.every((duty) => direction * duty > 0),
      ),
    );
    if (!moving) break;
    await strike(swarm, moving);
    struck.push(name);
  }
  return struck;
}
