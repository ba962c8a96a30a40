/** `roost demo`: runs a temporary swarm of simulated robots on this machine. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { scaledTimingText } from '../../../firmware/config/choices.ts';
import { loadSwarm, writeNewKey } from '../../../firmware/config/index.ts';
import { clockTimer, monotonicClock, pathArgument } from '../../../firmware/index.ts';
import { requireMemberPlatform } from '../../../firmware/store/index.ts';
import { plural } from '../../../src/runtime/format.ts';
import { ProgramHarness, ProgramLost, START_MS } from '../../../tools/bench/trial/harness.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import type { Launched } from '../../../tools/up/launch.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import { quoted } from '../../terminal/shell.ts';
import { validateTraceOptions } from '../robot/trace-options.ts';
import { openPage } from '../up/page.ts';
import { endWith, runSwarm } from '../up/run-swarm.ts';

interface DemoCommand {
  readonly robots: number;
  /** Exit after this time. By default the demo runs until Ctrl-C. */
  readonly forMs?: number | undefined;
  readonly guard: 'controller' | 'robots';
  readonly speed: number;
  /** A shell command that drives one extra robot. It runs in the current directory. */
  readonly program?: string | undefined;
  /** Port of the monitor page. No page is served by default. */
  readonly http?: number | undefined;
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
  readonly json?: boolean | undefined;
}

const SWARM = 'demo';
const PAD = 'p1';
/** Id of the robot that the user's program drives. */
const OWN = 'own';
/** Default for a program that does not report how long its robot takes to leave a pad. */
const DEFAULT_LEAVE_MS = 900;

export async function run(command: DemoCommand): Promise<void> {
  validateTraceOptions(command);
  requireMemberPlatform();
  const own = command.program === undefined ? null : await programBoard(command.program);
  const { robots: count, guard, trace, speed, http, forMs, json } = command;
  const folder = mkdtempSync(join(tmpdir(), 'roost-demo-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  if (trace) mkdirSync(trace, { recursive: true });
  const robots = Array.from({ length: count }, (_, index) => `r${index + 1}`);
  // This robot starts last. It gets the lowest rank so that it does not take over as leader.
  if (own !== null) robots.unshift(OWN);
  const broker = await startBroker('127.0.0.1', 0);
  const config = join(folder, 'swarm.yaml');
  writeFileSync(config, swarmFile(command, robots, broker.url, own));
  writeNewKey(join(folder, 'swarm.key'));
  const zones = [loadSwarm(config)];
  const hub = http === undefined ? null : await openPage(zones, http, 'demo');
  say(`simulating ${plural(count, 'robot')} and 1 pad at ${speed}x speed (broker: ${broker.url})`);
  if (own !== null) say(ownRobotText());
  if (hub) say(`monitor: ${hub.address}`);

  const traced = (id: string): string[] => [
    ...(trace ? ['--trace', pathArgument(join(trace, `${id}.ndjson`))] : []),
    ...(command.traceFrames ? ['--trace-frames'] : []),
  ];
  const member = (role: Launched['role'], id: string): Launched => {
    return { id, role, args: [id, '-c', config, ...traced(id)] };
  };
  const end = await runSwarm({
    zones,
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

/** The text of the demo's swarm file. `own` is the user's program, if any. */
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

interface OwnProgram {
  /** The value of `board` in the swarm file. */
  readonly board: string;
  readonly leaveMs: number;
}

/**
 * Builds the `board` setting for the user's command. The program is started once beforehand,
 * because leases depend on how long its robot takes to leave a pad. Throws an ExitError if the
 * program does not answer.
 */
async function programBoard(command: string): Promise<OwnProgram> {
  // Paths in the command are relative to the user's directory, not the demo's folder.
  const program = ['sh', '-c', `cd ${quoted(process.cwd())} && exec ${command}`];
  const clock = monotonicClock();
  const notices: string[] = [];
  const trial = new ProgramHarness({
    connection: { kind: 'program', program, folder: process.cwd() },
    ports: { clock, makeTimer: (fire) => clockTimer(clock, fire) },
    leaveMs: DEFAULT_LEAVE_MS,
    onNotice: (text) => void notices.push(text),
    onStderr: () => {},
  });
  await trial.open();
  try {
    if (await trial.until(() => trial.dockState !== null, START_MS)) {
      const leaveMs = Math.ceil(trial.leaveMs);
      return { board: `{ program: ${JSON.stringify(program)}, leaveMs: ${leaveMs} }`, leaveMs };
    }
    notices.push(
      'it did not report the position of its robot: reply to {"do":"report"} with {"place":"away"}',
    );
  } catch (error) {
    if (!(error instanceof ProgramLost)) throw error;
    notices.push(error.message);
  } finally {
    await trial.close();
  }
  throw new ExitError(unusableProgramText(command, notices), EXIT.unreachable);
}

export function ownRobotText(): string {
  return `your program controls the robot "${OWN}"`;
}

export function unusableProgramText(command: string, notices: readonly string[]): string {
  return `cannot use the robot program "${command}": ${notices.join('; ')}`;
}
