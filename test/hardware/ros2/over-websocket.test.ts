// From the swarm file through a WebSocket to a robot, and back. The socket is real; time is virtual.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openRobot } from '../../../firmware/body/open-body.ts';
import { loadSwarm } from '../../../firmware/config/load.ts';
import type { Timers } from '../../../firmware/platform/timer.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import { FakeClock } from '../../support/clock.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { Nav2Robot } from './nav2-robot.ts';
import { serveRobot } from './serve-robot.ts';

const scratch = scratchFolder();

async function stage() {
  const port = await freePort();
  const folder = mkdtempSync(join(scratch, 'robot-'));
  const file = join(folder, 'swarm.yaml');
  writeFileSync(
    file,
    `swarm: s\nzone: z\nkey: { file: k }\nradio: { mqtt: "mqtt://localhost:1" }\ntiming: { leaseMs: 25000 }\n` +
      `robots: [{ id: r1, board: { ros2: "ws://127.0.0.1:${port}", docks: { p1: north } } }]\npads: [{ id: p1, board: virtual }]\n`,
  );
  const clock = new FakeClock();
  const { makeTimer } = clock;
  const timers: Timers = {
    setTimeout(callback, delayMs) {
      const timer = makeTimer(callback);
      timer.set(clock.nowMs() + delayMs);
      return timer;
    },
    clearTimeout: (timer) => (timer as Timer).set(null),
  };
  const until = (what: string, condition: () => boolean) => clock.until(what, condition);
  async function complete<T>(task: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    task.then(settle, settle);
    // Loading a module takes real time, during which virtual time must not pass.
    await vi.dynamicImportSettled();
    await until('the task is complete', () => isSettled);
    return await task;
  }
  const robot = new Nav2Robot({ clock, makeTimer, batteryPercent: 50, docks: ['north'] });
  const reports: BodyReport[] = [];
  let saved: Uint8Array | null = null;
  const store = {
    async save(bytes: Uint8Array) {
      saved = bytes;
    },
  };
  const resources = {
    config: loadSwarm(file, { env: {} }),
    self: 0,
    clock,
    timers,
    onNotice: () => {},
  };
  async function open() {
    const memory = { remembered: saved, store };
    const body = await complete(
      openRobot({ ...resources, memory }, (report) => reports.push(report)),
    );
    onTestFinished(() => complete(body.close()));
    return body;
  }
  async function serve(): Promise<void> {
    const server = await serveRobot(robot, port);
    onTestFinished(() => server.close());
  }
  return { port, robot, reports, serve, open, until, complete };
}

test('a robot docks, and the next process knows that it may be in the dock', async () => {
  const { robot, serve, open, until, complete } = await stage();
  await serve();
  const body = await open();
  // Nobody has seen it before.
  expect(body.report()).toMatchObject({ place: 'docked', batteryPercent: 50, fault: null });
  body.command({ do: 'leave' });
  await until('away', () => body.report().place === 'away');
  body.command({ do: 'approach', pad: 0 });
  await until('docked', () => body.report().place === 'docked');
  expect(robot.where).toBe('docked');
  await complete(body.close());

  const later = await open();
  expect(later.report().place).toBe('docked');
  later.command({ do: 'leave' });
  await until('away again', () => later.report().place === 'away');
});

test('closing in the middle of an approach stops the robot', async () => {
  const { robot, serve, open, until, complete } = await stage();
  await serve();
  const body = await open();
  body.command({ do: 'leave' });
  await until('away', () => body.report().place === 'away');
  body.command({ do: 'approach', pad: 0 });
  await until('it drives', () => robot.motors === 'forward');
  await complete(body.close());
  expect(robot.motors).toBe('off');
});

test('an unreachable rosbridge is reported with its address, and is retried', async () => {
  const { port, reports, serve, open, until } = await stage();
  const body = await open();
  expect(body.report().fault?.replace(`${port}`, '<port>')).toMatchInlineSnapshot(
    `"no connection to rosbridge at ws://127.0.0.1:<port>: connection refused; start it with the unit rosbridge.service (see docs/start/ros2.md), or correct the ros2 setting"`,
  );
  await serve();
  await until('it is there', () => reports.at(-1)?.fault === null);
});
