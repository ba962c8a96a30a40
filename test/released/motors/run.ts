/** Runs a style in virtual time, with the `runRobot` and the roles of this checkout. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setImmediate as settle } from 'node:timers/promises';
import { compileFunction } from 'node:vm';
import { transform } from 'esbuild';
import type { runRobot } from '../../../bin/index.ts';
import type { Surroundings } from '../../../firmware/library/run-robot.ts';
import type { StepSession } from '../../../firmware/library/step-session.ts';
import type { RobotFields } from '../../../hardware/program/messages.ts';
import type { OwnRobot, OwnRobotPorts } from '../../../hardware/program/own-robot.ts';
import { ruledProgram } from '../../support/ruled-program.ts';
import { loadCode, Site } from '../days/site.ts';
import type { Result } from './result.ts';
import { Rig } from './rig.ts';
import type { Style } from './styles.ts';

const EVENT_AT_MS = 20_050;
const NOTIFY_AFTER_MS = 10_000;
const NOTICE_WITHIN_MS = 5000;

/** Loads run-robot.ts with the rig's process and clock, and without a network or a disk. */
async function loadRunRobot(
  checkout: string,
  rig: Rig,
  link: Pick<Surroundings, 'write' | 'connect' | 'disconnect'>,
): Promise<typeof runRobot> {
  const { MotorDriver } = await import(join(checkout, 'firmware/library/motor-driver.ts'));
  const doubles: Record<string, object> = {
    'node:timers/promises': { setTimeout: (ms: number) => rig.sleep(ms) },
    '../platform/clock.ts': { monotonicClock: () => ({ nowMs: () => rig.nowMs }) },
    '../platform/timer.ts': { clockTimer: (_: unknown, fire: () => void) => rig.makeTimer(fire) },
    './motor-driver.ts': {
      // The rig cannot restart a program, so the figures are those of a single run.
      MotorDriver: class extends MotorDriver {
        constructor(motors: unknown, ports: object) {
          super(motors, { ...ports, restarting: undefined });
        }
      },
    },
    './saved-text.ts': { openSavedText: () => ({ text: '', save() {} }) },
  };
  const path = join(checkout, 'firmware/library/run-robot.ts');
  const { code } = await transform(readFileSync(path), { loader: 'ts', format: 'cjs' });
  const module = { exports: {} as { runMotors(...args: unknown[]): ReturnType<typeof runRobot> } };
  const require = (name: string) => doubles[name] ?? createRequire(path)(name);
  compileFunction(code, ['module', 'require', 'process'])(module, require, rig.process);
  const surroundings = { folder: null, voltageLevels: [], warn() {}, ...link };
  return (motors) => module.exports.runMotors(motors, surroundings);
}

/** Starts the program as the generated rover.ts does. */
async function start(checkout: string, rig: Rig, style: Style) {
  const code = await loadCode(checkout);
  let session!: StepSession;
  let body: OwnRobot | undefined;
  const reported = Promise.withResolvers<RobotFields>();
  const { rules, write } = ruledProgram(
    { clock: { nowMs: () => rig.nowMs }, makeTimer: (fire) => rig.makeTimer(fire), warn() {} },
    (order) => session.obey(order),
    (values) => (body ? body.hear(values) : reported.resolve(values)),
  );
  const { promise, resolve } = Promise.withResolvers<'closed'>();
  // Each style closes away from the pad, where a member leaves the swarm immediately.
  const close = async () => resolve('closed');
  const run = await loadRunRobot(checkout, rig, {
    write,
    connect(opened) {
      session = opened;
      queueMicrotask(() => session.open());
      return { ended: promise, close };
    },
    disconnect: close,
  });
  const { ended } = await run({ ...rig.motors, ...style.motors?.(rig) });
  void ended.then(() => rig.process.exit(0));
  // A member starts its role only after the program's first report.
  const first = await reported.promise;
  const open = (ports: OwnRobotPorts): OwnRobot => {
    body = new code.OwnRobot(ports, (order) => rules.obey(order), 'no report yet');
    body.hear(first);
    return body;
  };
  const site = new Site(code, { since: '0.5.0' }, [open]);
  return { site, body: body! };
}

const EVENTS: Readonly<Record<Style['event'], (rig: Rig, site: Site) => unknown>> = {
  none() {},
  park: (_, site) => site.feed(0, { type: 'command', verb: 'park', ticket: 0 }),
  'top-up': (rig) => (rig.percent = 45),
  'low battery': (rig) => (rig.percent = 25),
  exception: ({ process }) => process.emit('uncaughtException', new Error('bug')),
  SIGTERM: ({ process }) => process.emit('SIGTERM', 'SIGTERM'),
  'two Ctrl-C': ({ process }) => [1, 2].map(() => process.emit('SIGINT', 'SIGINT')),
};

export async function runStyle(checkout: string, style: Style): Promise<Result> {
  const rig = new Rig();
  const { site, body } = await start(checkout, rig, style);
  const isCharge = style.event === 'top-up' || style.event === 'low battery';
  const { event, seconds = isCharge ? 240 : 30 } = style;
  const endMs = EVENT_AT_MS + seconds * 1000;
  const spent = { driveMs: 0, blockedMs: 0, faultMs: 0, alarmMs: 0 };
  const count = (ms: number): void => {
    const { place, fault, alarm } = body.report();
    const isOver = event !== 'none' && rig.nowMs >= EVENT_AT_MS;
    if (rig.isOn && (isCharge ? place !== 'away' : isOver)) spent.driveMs += ms;
    if (place !== 'away' && !rig.isDocked) spent.blockedMs += ms;
    if (fault) spent.faultMs += ms;
    if (alarm) spent.alarmMs += ms;
  };
  rig.makeTimer(() => EVENTS[event](rig, site)).set(EVENT_AT_MS);
  while (rig.nowMs < endMs) {
    site.deliver();
    await settle();
    if (rig.exitCode !== null) break;
    site.advance(Math.min(endMs, rig.dueMs));
    count(site.nowMs - rig.nowMs);
    rig.advance(site.nowMs, site.isPadOn);
  }
  // After an exit, the motor keeps its last command.
  count(endMs - rig.nowMs);
  return {
    driveMs: Math.round(spent.driveMs),
    isUnnoticed: spent.driveMs > NOTICE_WITHIN_MS && spent.faultMs === 0,
    isCleanedUp: rig.isCleanedUp,
    isWhole: rig.isWhole,
    dockings: rig.dockings,
    reversals: rig.reversals,
    blockedSeconds: Math.round(spent.blockedMs / 1000),
    hasFault: spent.faultMs > 0,
    hasAlarm: spent.alarmMs >= NOTIFY_AFTER_MS,
    exitCode: rig.exitCode,
  };
}
