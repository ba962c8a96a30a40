/** Plausible mistakes in the sample of `roost init`. With its default options, `roost test` leads to each. */

import { expect, test } from 'vitest';
import { makeProject, type ProgramName } from '../../sim/testing/project.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

interface Mistake {
  readonly program?: ProgramName;
  readonly edits: readonly (readonly [from: string | RegExp, to: string])[];
  readonly code: string;
  /** LINE stands for the line of the first edit. */
  readonly says: string;
  readonly mishaps?: readonly string[];
}

const DRIVE_TO = 'return driveUntil(() => hardware.driveTo(pad), isDocked, signal);';
const BACK_OFF = 'return driveUntil(hardware.driveHome, hardware.isClearOfDocks, signal);';
const MAKE_WAY = 'return driveUntil(hardware.driveHome, hardware.isHome, signal);';
const JOB = 'await hardware.startJob();';
const EXPORTS = 'export { battery, SIMULATED, stop }';
const NO_SENSOR = ['export async function isDocked', 'async function isDocked'] as const;
const timed = (ms: number) =>
  `await hardware.driveHome(); await sleep(${ms}, undefined, { signal }); return true;`;

const MISTAKES: Record<string, Mistake> = {
  'a timed undocking that is too short': {
    edits: [[BACK_OFF, timed(1700)]],
    code: 'sent-onto-robot',
    says: 'backOff() must',
  },
  'a timed undocking that does not notice a jam': {
    edits: [[BACK_OFF, timed(7000)], NO_SENSOR],
    code: 'sent-onto-robot',
    says: 'backOff() must',
  },
  'no makeWay': {
    edits: [['export async function makeWay', 'async function makeWay']],
    code: 'waits-in-lane',
    says: 'add makeWay()',
  },
  'a makeWay that does not move': {
    edits: [[MAKE_WAY, 'return true;']],
    code: 'waits-in-lane',
    says: 'where makeWay() had ended',
  },
  'a makeWay that throws': {
    edits: [[MAKE_WAY, "throw new Error('a typo');"]],
    code: 'program-error',
    says: 'makeWay() failed at motors.ts:LINE: a typo',
    mishaps: [],
  },
  'a driveTo that throws': {
    edits: [[DRIVE_TO, "throw new Error('a typo');"]],
    code: 'program-error',
    says: 'driveTo() failed at motors.ts:LINE: a typo',
  },
  'moves that give up too early': {
    edits: [['LIMIT_MS = 60_000', 'LIMIT_MS = 4000']],
    code: 'battery-empty',
    says: '() failed: it returned false',
  },
  'an inverted dock sensor': {
    edits: [['return hardware.isOnContacts();', 'return !(await hardware.isOnContacts());']],
    code: 'wrong-report',
    says: 'isDocked() returns true',
    mishaps: [],
  },
  'a swallowed error': {
    edits: [[DRIVE_TO, 'try { await hardware.drive(pad); } catch {} return true;'], NO_SENSOR],
    code: 'wrong-report',
    says: 'driveTo() has reported success, but',
  },
  'a loop that ignores its signal': {
    edits: [[JOB, `for (;;) { ${JOB} await sleep(100); }`]],
    code: 'program-error',
    says: 'work() does not return',
  },
  'an endless loop': {
    edits: [[JOB, 'for (;;);']],
    code: 'program-error',
    says: 'never waits',
  },
  'a stop that leaves the motors on': {
    edits: [
      [EXPORTS, 'export function stop() {}\nexport { battery, SIMULATED }'],
      ['await hardware.stop();', ''],
    ],
    code: 'motors-after-stop',
    says: 'stop() must',
  },
  'a battery level from 0 to 1': {
    edits: [
      [
        EXPORTS,
        'export const battery = async () => (await hardware.battery()) / 100;\nexport { SIMULATED, stop }',
      ],
    ],
    code: 'wrong-report',
    says: 'report it from 0 to 100',
  },
  'a gauge that is assumed to work': {
    edits: [
      [
        EXPORTS,
        'export const battery = async () => +(await hardware.battery()).toFixed();\nexport { SIMULATED, stop }',
      ],
    ],
    code: 'program-error',
    says: 'battery() failed at motors.ts:LINE',
    mishaps: ['dead-sensor'],
  },
  'a promise that nobody awaits': {
    edits: [[JOB, "sleep(500).then(() => { throw new Error('too late'); });"]],
    code: 'program-error',
    says: 'too late at motors.ts:LINE',
  },
  'real I/O whose error is swallowed': {
    edits: [[JOB, "try { await fetch('http://127.0.0.1:9'); } catch {}"]],
    code: 'program-error',
    says: 'fetch() at motors.ts:LINE is real I/O',
  },
  'no check for obstacles': {
    program: 'rover',
    edits: [[/^ {2}return free;/m, 'return 9;']],
    code: 'contact',
    says: 'was driving',
  },
};

test.for(Object.entries(MISTAKES))(
  '%s',
  async ([, { program = 'typescript', edits, code, says, mishaps }]) => {
    const project = await makeProject(scratch, program);
    const [line] = edits.map(([from, to]) =>
      project.edit(program === 'rover' ? 'rover.ts' : 'motors.ts', from, to),
    );
    const { stdout, code: exitCode } = await project.run('test --json');
    const failed = JSON.parse(stdout).runs.find(({ failure }: { failure: unknown }) => failure);
    expect([exitCode, failed?.failure.code]).toEqual([6, expect.stringContaining(code)]);
    expect([failed.failure.text, ...failed.failure.causes].join('\n')).toContain(
      says.replace('LINE', `${line}`),
    );
    if (mishaps) expect(failed.mishaps.map(({ kind }: { kind: string }) => kind)).toEqual(mishaps);
    if (!failed.mishaps.length) return;
    const again = await project.run(`${failed.repeat.replace('roost ', '')} --json`);
    expect(JSON.parse(again.stdout).runs).toEqual([failed]);
  },
);
