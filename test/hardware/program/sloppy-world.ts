/** Runs a sloppy program of 0.2.0 against the real adapter and roles, with default settings in virtual time. */

import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { openProgramRobot } from '../../../hardware/program/program-robot.ts';
import { play } from '../../contracts/supervision/suite.ts';
import { OFF_PAD_MEMORY, type OpenWorld } from '../../contracts/supervision/world.ts';
import { type HabitName, type Pace, SloppyRobot } from '../../released/programs/sloppy.ts';
import { MINUTE_MS, SECOND_MS } from '../../support/clock.ts';
import { until } from '../../support/until.ts';

const LEAVE_MS = 25 * SECOND_MS;

/** Checks that the robot charges in one visit while r2 waits, and then works, without any alarm. */
export function expectUndisturbedCharge(habit: HabitName, percentMs: number): Promise<void> {
  const pace = { driveMs: 20 * SECOND_MS, percentMs, slowReplyMs: 3500 };
  return play(
    {
      pads: 2,
      // Both robots may use only p1, so p2 can be what a program wrongly names.
      charging: { pads: [0] },
      async run(swarm) {
        const { r1, r2 } = swarm;
        await swarm.until('r1 docks', MINUTE_MS, () => r1.isOnPad);
        swarm.order(r2, 'charge');
        await swarm.until('r1 leaves', 70 * percentMs + MINUTE_MS, () => !r1.isOnPad);
        await swarm.pass(2 * MINUTE_MS);
        expect(r1.truth.percent).toBeGreaterThanOrEqual(90);
        expect(r1.commandsSince(r1.dockingsMs[0]!)).toEqual(['leave', 'work']);
        expect(r1.dockingsMs).toHaveLength(1);
        expect(swarm.alarms).toEqual([]);
      },
    },
    sloppyWorld(habit, pace),
  );
}

function sloppyWorld(habit: HabitName, pace: Pace): OpenWorld {
  return async ({ time, pads, onReport }) => {
    const folder = mkdtempSync(join(tmpdir(), 'roost-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const path = join(folder, 'r1.sock');
    // A write to a Unix socket is readable in the next poll phase, and two turns include one.
    time.flush = () => nextTurn().then(nextTurn);
    const opening = openProgramRobot(
      { kind: 'socket', path },
      {
        clock: time,
        makeTimer: time.makeAsyncTimer,
        onReport,
        pads,
        memory: OFF_PAD_MEMORY,
        leaveMs: LEAVE_MS,
        maxLeaveMs: 2 * LEAVE_MS,
        onNotice() {},
      },
    );
    await until('the socket exists', () => existsSync(path));
    const socket = connect(path);
    let hasPower = false;
    const robot = new SloppyRobot(habit, pace, {
      after: (ms, act) => time.after(ms, act),
      write(line) {
        if (socket.writable) socket.write(line);
        time.requestFlush();
      },
      hasPower: () => hasPower,
    });
    createInterface({ input: socket }).on('line', (line) => {
      time.requestFlush();
      robot.obey(line);
    });
    const body = await opening;
    const unsupported = (): never => {
      throw new Error('a sloppy robot only follows commands');
    };
    return {
      body,
      truth() {
        const { place, battery } = robot.state;
        const pad = place === 'docked' ? pads.indexOf(robot.pad!) : null;
        const isDriving = place === 'approaching' || place === 'leaving';
        return { pad, isDriving, isWorking: null, percent: battery };
      },
      setPower(on) {
        hasPower = on;
      },
      setDefects: unsupported,
      carry: unsupported,
      driveTo: unsupported,
      async close() {
        await body.close();
        socket.destroy();
      },
    };
  };
}
