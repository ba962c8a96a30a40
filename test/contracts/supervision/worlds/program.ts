/** A program in this process that drives a chassis, and talks to the real adapter through a Unix socket. */

import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { RobotOrder } from '../../../../hardware/program/messages.ts';
import { openProgramRobot } from '../../../../hardware/program/program-robot.ts';
import { until } from '../../../support/until.ts';
import { OFF_PAD_MEMORY, type OpenWorld, type World, type WorldOptions } from '../world.ts';
import { Chassis, LEAVE_MS } from './chassis.ts';

export const openProgramWorld: OpenWorld = (options) => openSocketWorld(options, runProgram);

export async function openSocketWorld(
  options: WorldOptions,
  run: (chassis: Chassis, socket: Socket, options: WorldOptions) => unknown,
): Promise<World> {
  const { time, pads, onReport } = options;
  const folder = mkdtempSync(join(tmpdir(), 'roost-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const path = join(folder, 'r1.sock');
  // A write to a Unix socket is readable in the next poll phase, and two turns include one.
  time.flush = () => nextTurn().then(nextTurn);
  const opening = openProgramRobot(
    { kind: 'socket', path },
    {
      ...{ clock: time, makeTimer: time.makeAsyncTimer, onReport, pads, memory: OFF_PAD_MEMORY },
      ...{ leaveMs: LEAVE_MS, maxLeaveMs: 2 * LEAVE_MS, onNotice() {} },
    },
  );
  await until('the socket exists', () => existsSync(path));
  const chassis = new Chassis(options);
  const socket = connect(path);
  await run(chassis, socket, options);
  const body = await opening;
  return {
    ...chassis.world,
    body,
    async close() {
      await body.close();
      socket.destroy();
    },
  };
}

function runProgram(chassis: Chassis, socket: Socket, { time, pads }: WorldOptions): void {
  let lastLine = '';
  const report = (): void => {
    const { hasBadField, sendsGarbage } = chassis.defects;
    const values = { ...chassis.values(), ...(hasBadField && { charging: 'perhaps' }) };
    const line = sendsGarbage ? `debug: tick ${time.nowMs()}` : JSON.stringify(values);
    if (line === lastLine || !socket.writable) return;
    lastLine = line;
    socket.write(`${line}\n`);
    time.requestFlush();
  };
  chassis.onChange = report;
  createInterface({ input: socket }).on('line', (line) => {
    const order: RobotOrder = JSON.parse(line);
    time.requestFlush();
    switch (order.do) {
      case 'work':
      case 'wait':
        return chassis.setTask(order);
      case 'approach':
        return chassis.approach(pads.indexOf(order.pad));
      case 'leave':
        return void chassis.leave();
      case 'stop':
        return chassis.stop();
      case 'report':
        lastLine = '';
        return report();
    }
  });
}
