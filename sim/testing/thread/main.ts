/** The thread in which one run of an owner's Node.js program follows virtual time. */

import { EventEmitter } from 'node:events';
import Module, { enableCompileCache, syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { PassThrough } from 'node:stream';
import { receiveMessageOnPort, workerData } from 'node:worker_threads';
import {
  type Readings,
  VIRTUAL_FLOOR,
  type VirtualFloor,
} from '../../../firmware/library/floor-link.ts';
import { atSourceLine } from '../../../firmware/library/source-line.ts';
import { resolverUrl } from '../../../hardware/program/node-runtime.ts';
import { errorMessage } from '../../../src/common/format.ts';
import { BAD_REQUEST, isValidRequest, STEP_MS } from '../../floor/request.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { type FromProgram, SLOT, type ThreadData, type ToProgram, TURN } from './messages.ts';
import { refuseRealIo } from './real-io.ts';
import { nextTimer, useVirtualTime } from './virtual-time.ts';

/** Each reading of a clock takes this long, so that a busy wait ends, and blocks for as long as a real one. */
const READ_CLOCK_MS = 0.001;
/** A program may poll the floor without a pause, because a real sensor takes time. */
const REQUESTS_PER_STEP = 20;
const EVENTS_PER_LOOP = 8;
const NO_PINS =
  'openBoard needs to know what is wired to the pins; describe them under pins in floor.yaml';

const data = workerData as ThreadData;
const { port, turn, slots, plan } = data;
const pads = Object.keys(plan.pads);
const realImmediate = setImmediate;
const stdin = new PassThrough();
const serial = new EventEmitter();
const serialOutput: number[] = [];
const inbox: ToProgram[] = [];
let nowMs = data.nowMs;
let stepEndMs = nowMs + STEP_MS;
let requests = 0;

function send(message: FromProgram): void {
  port.postMessage(message);
}

function endTurn(): void {
  if (serialOutput.length > 0) send({ kind: 'serial', bytes: serialOutput.splice(0) });
  Atomics.store(turn, 0, TURN.simulation);
  Atomics.notify(turn, 0);
}

/** Blocks until the step that contains `dueMs`, or one with a message. */
function awaitStep(dueMs: number): void {
  slots[SLOT.dueMs] = dueMs;
  endTurn();
  while (Atomics.load(turn, 0) !== TURN.program) Atomics.wait(turn, 0, TURN.simulation);
  nowMs = Math.max(nowMs, slots[SLOT.nowMs]!);
  stepEndMs = slots[SLOT.nowMs]! + STEP_MS;
  requests = 0;
  for (let got = receiveMessageOnPort(port); got; got = receiveMessageOnPort(port))
    inbox.push(got.message);
}

function readClock(): number {
  nowMs += READ_CLOCK_MS;
  while (nowMs >= stepEndMs) awaitStep(nowMs);
  return nowMs;
}

/**
 * Called whenever the real event loop is idle, so no step passes while a file is read. Each event has
 * its own immediate, after which its promises settle.
 */
function runEvents(): void {
  for (let event = 0; event < EVENTS_PER_LOOP; event += 1) realImmediate(runNextEvent, event === 0);
}

function runNextEvent(mayWait: boolean): void {
  const timer = nextTimer();
  const dueMs = timer?.dueMs ?? Number.POSITIVE_INFINITY;
  while (inbox.length === 0 && dueMs >= stepEndMs) {
    if (!mayWait) return;
    awaitStep(dueMs);
  }
  const message = inbox.shift();
  if (message && 'stdin' in message) stdin.write(message.stdin);
  else if (message) serial.emit('data', Buffer.from(message.serial));
  else {
    nowMs = Math.max(nowMs, dueMs);
    timer!.fire();
  }
}

function readings(): Readings {
  const [battery, ranges] = [slots[SLOT.battery]!, [] as number[]];
  for (let at = SLOT.ranges; at < slots.length; at += 1) ranges.push(slots[at]!);
  return {
    pose: [slots[SLOT.pose]!, slots[SLOT.pose + 1]!, slots[SLOT.pose + 2]!],
    ranges,
    pad: pads[slots[SLOT.pad]!] ?? null,
    battery: Number.isNaN(battery) ? null : battery,
    charging: slots[SLOT.charging] === 1,
  };
}

const floor: VirtualFloor = {
  plan,
  async ask(request) {
    if (!isValidRequest(request, plan.pads)) return BAD_REQUEST;
    if (++requests > REQUESTS_PER_STEP)
      await new Promise((resolve) => setTimeout(resolve, STEP_MS));
    const { drive, goTo } = request;
    if (!drive && !goTo) return readings();
    slots.set(drive ?? [Number.NaN], SLOT.drive);
    if (goTo) send({ kind: 'goTo', goTo });
    return {};
  },
  openPort() {
    if (!data.hasPins) {
      send({ kind: 'refused', text: NO_PINS });
      throw new Error(NO_PINS);
    }
    return Object.assign(serial, {
      write(bytes: Uint8Array, done?: () => void) {
        serialOutput.push(...bytes);
        if (done) queueMicrotask(done);
      },
      close: (done?: () => void) => done?.(),
    });
  },
};

function replaceStandardStreams(): void {
  for (const kind of ['stdout', 'stderr'] as const)
    process[kind]._writev = (chunks, done) => {
      for (const { chunk } of chunks) send({ kind, text: String(chunk) });
      done();
    };
  Object.defineProperty(process, 'stdin', { value: stdin, configurable: true });
  net.Socket = new Proxy(net.Socket, {
    construct: (socket, [options], target) =>
      options?.fd === 0 ? stdin : Reflect.construct(socket, [options], target),
  });
}

/** The exit is reported after the program's own handlers, which may still stop the motors. */
function followProcess(): void {
  let exception: string | null = null;
  process.on('uncaughtExceptionMonitor', (error) => {
    exception = `${errorMessage(error)}${atSourceLine(error)}`;
  });
  const emit = process.emit.bind(process) as (name: string, ...args: unknown[]) => boolean;
  process.emit = ((name: string, ...args: unknown[]) => {
    if (name === 'beforeExit') return runEvents();
    try {
      return emit(name, ...args);
    } finally {
      if (name === 'exit') {
        send({ kind: 'exit', code: Number(args[0]), exception: args[0] ? exception : null });
        endTurn();
      }
    }
  }) as typeof process.emit;
}

enableCompileCache();
followProcess();
await import(resolverUrl());
const random = new RandomStream(data.seed, 'program');
Math.random = () => random.between(0, 1);
Reflect.set(globalThis, VIRTUAL_FLOOR, () => {
  send({ kind: 'use' });
  return floor;
});
refuseRealIo((text) => send({ kind: 'refused', text }));
replaceStandardStreams();
useVirtualTime(readClock, data.epochMs);
syncBuiltinESMExports();
process.argv = [process.execPath, data.script, ...data.args];
setImmediate(() => Module.runMain(data.script));
