// Robots and pads that programs of their own drive keep the contracts of all bodies: over pipes, and over a socket.
// The programs are real processes, but the test controls their time.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { ProgramConnection } from '../../../../hardware/program/link.ts';
import { openProgramPad } from '../../../../hardware/program/program-pad.ts';
import { openProgramRobot } from '../../../../hardware/program/program-robot.ts';
import type { BodyReport, PadReport } from '../../../../src/roles/body.ts';
import { type BodyUnderTest, bodyContract } from '../../../contracts/body.ts';
import { type PadUnderTest, padBodyContract } from '../../../contracts/pad-body.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { Lockstep } from './lockstep.ts';

type Kind = ProgramConnection['kind'];

/** Slow enough that the robot is still on its way when a test stops it. */
const SPEED = 10;
const ROBOT_OPTIONS = { gainPercent: 3, lossPercent: 1, timeoutMs: 120_000 };
const ROBOT = join(import.meta.dirname, 'robot-program.ts');
const PAD = join(import.meta.dirname, 'pad-program.ts');
const folder = scratchFolder();
let sockets = 0;
const socketPath = (parent = '') => join(folder, parent, `${sockets++}.sock`);

/** Roost starts a program on pipes. The test starts one that connects to a socket. */
function connectionTo(kind: Kind, args: readonly string[]): ProgramConnection {
  if (kind === 'program') return { kind, program: [process.execPath, ...args], folder };
  const path = socketPath('run');
  const program = spawn(process.execPath, [...args, path], { stdio: 'ignore' });
  onTestFinished(() => void program.kill('SIGKILL'));
  return { kind, path };
}

async function openRobot(kind: Kind, batteryPercent: number): Promise<BodyUnderTest> {
  const worldPath = socketPath();
  const world = new Lockstep(worldPath);
  const { time } = world;
  const reports: BodyReport[] = [];
  const notices: string[] = [];
  const connection = connectionTo(kind, [ROBOT, `${batteryPercent}`, `${SPEED}`, worldPath]);
  const opening = openProgramRobot(connection, {
    ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1'], leaveMs: null, maxLeaveMs: 9000 },
    memory: { remembered: null, store: { save: async () => {} } },
    onReport: (report) => reports.push(report),
    onNotice: (text) => notices.push(text),
  });
  const body = await world.open(opening);
  reports.length = 0;
  return {
    ...{ body, reports, motors: () => null },
    nowMs: () => time.nowMs(),
    pass: (ms) => world.pass(ms),
    until: (what, condition) => world.until(what, condition),
    async end() {
      if (notices.length > 0) throw new Error(notices.join('\n'));
      if (time.pending !== 0) throw new Error('alarms are left');
    },
  };
}

async function openPad(kind: Kind): Promise<PadUnderTest> {
  const reports: PadReport[] = [];
  const relayChanges: { closed: boolean; atMs: number }[] = [];
  const relayClosed = () => relayChanges.at(-1)?.closed ?? false;
  const worldPath = socketPath();
  const world = new Lockstep(worldPath, (line) => {
    const closed = line === 'true';
    if (closed !== relayClosed()) relayChanges.push({ closed, atMs: world.time.nowMs() });
  });
  const { time } = world;
  const opening = openProgramPad(connectionTo(kind, [PAD, worldPath]), {
    ...{ clock: time, makeTimer: time.makeTimer, onNotice() {} },
    onReport: (report) => reports.push(report),
  });
  const body = await world.open(opening);
  reports.length = 0;
  const setContact = (closed: boolean) => {
    world.contact = closed;
  };
  return {
    ...{ body, clock: time, reports },
    pass: (ms) => world.pass(ms),
    hands: { setContact, relayClosed, relayChanges },
  };
}

const robot = (kind: Kind) => (percent: number) => openRobot(kind, percent);
bodyContract('a robot whose program uses pipes', robot('program'), ROBOT_OPTIONS);
bodyContract('a robot whose program uses a socket', robot('socket'), ROBOT_OPTIONS);
padBodyContract('a pad whose program uses pipes', () => openPad('program'), { relay: true });
padBodyContract('a pad whose program uses a socket', () => openPad('socket'), { relay: true });
