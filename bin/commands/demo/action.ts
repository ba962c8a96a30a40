/** `roost demo`: a whole swarm of virtual bodies on this machine, of which nothing stays. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { scaledTimingText } from '../../../firmware/config/defaults.ts';
import { writeNewKey } from '../../../firmware/config/key.ts';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { pathArgument } from '../../../firmware/platform/command-line.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import type { Launched } from '../../../tools/up/launch.ts';
import { say } from '../../terminal/say.ts';
import { needTrace } from '../robot/trace-options.ts';
import { endWith, runSwarm } from '../up/run-swarm.ts';
import { type OwnProgram, programBoard } from './own-program.ts';
import { openPage } from './page.ts';

export interface DemoCommand {
  readonly robots: number;
  /** End after this time; null for at Ctrl-C. */
  readonly forMs?: number | undefined;
  readonly guard: 'controller' | 'robots';
  readonly speed: number;
  /** A command line: what drives one more robot, started where the demo was. */
  readonly program?: string | undefined;
  /** Port of the page; without it there is none. */
  readonly http?: number | undefined;
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
  readonly json?: boolean | undefined;
}

const SWARM = 'demo';
const PAD = 'p1';
/** The robot of the user's own program. */
const OWN = 'own';

export async function run(command: DemoCommand): Promise<void> {
  needTrace(command);
  const own = command.program === undefined ? null : await programBoard(command.program);
  const { robots: count, guard, trace, speed, http, forMs, json } = command;
  const folder = mkdtempSync(join(tmpdir(), 'roost-demo-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  if (trace) mkdirSync(trace, { recursive: true });
  const robots = Array.from({ length: count }, (_, index) => `r${index + 1}`);
  // Of the lowest rank: it starts last, and would take the lead from the others.
  if (own !== null) robots.unshift(OWN);
  const broker = await startBroker('127.0.0.1', 0);
  const config = join(folder, 'swarm.yaml');
  writeFileSync(config, swarmFile(command, robots, broker.url, own));
  writeNewKey(join(folder, 'swarm.key'));
  const hub = http === undefined ? null : await openPage(config, http);
  say(`${count} robots and a pad, ${speed} times faster than life; broker ${broker.url}`);
  if (own !== null) say(`your program drives the robot ${OWN}`);
  if (hub) say(`page ${hub.address}`);

  const traced = (id: string): string[] => [
    ...(trace ? ['--trace', pathArgument(join(trace, `${id}.ndjson`))] : []),
    ...(command.traceFrames ? ['--trace-frames'] : []),
  ];
  const member = (role: Launched['role'], id: string): Launched => {
    return { id, role, words: [id, '-c', config, ...traced(id)] };
  };
  const end = await runSwarm({
    zones: [loadSwarm(config)],
    members: [
      ...(guard === 'controller' ? [member('pad', PAD)] : []),
      ...robots.map((id) => member('robot', id)),
    ],
    logs: join(folder, 'logs'),
    note: hub?.address,
    ...{ forMs, json },
  });
  await hub?.close();
  await broker.close();
  endWith(end, json);
}

/** `own`: the user's own program, where there is one. */
function swarmFile(
  command: DemoCommand,
  robots: readonly string[],
  url: string,
  own: OwnProgram | null,
): string {
  const { speed, guard } = command;
  const virtual = `{ virtual: { speed: ${speed} } }`;
  const sharers = { robots: robots.length, passive: guard === 'robots', relayed: false };
  const timing = own
    ? scaledTimingText('lan', sharers, { speed, programLeaveMs: own.leaveMs })
    : 'lan';
  const lines = robots.map((id, index) => {
    return `  - { id: ${id}, rank: ${index + 1}, board: ${own && id === OWN ? own.board : virtual} }`;
  });
  return [
    `swarm: ${SWARM}`,
    'zone: main',
    'key: { file: ./swarm.key }',
    `radio: { mqtt: "${url}" }`,
    `telemetry: { mqtt: "${url}" }`,
    `timing: ${timing}`,
    'robots:',
    ...lines,
    'pads:',
    `  - { id: ${PAD}, board: virtual, guard: ${guard} }`,
    'state: ./state',
    '',
  ].join('\n');
}
