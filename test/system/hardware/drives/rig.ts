/** A real program with `openBoard`, and its emulated Arduino behind a serial port, in real time. */

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import { Arduino } from '../../../../sim/emulators/board/mcu/arduino.ts';
import { type FirmwareName, firmwareHex } from '../../../../sim/emulators/board/mcu/firmware.ts';
import { Pacer } from '../../../../sim/emulators/board/mcu/pace.ts';
import { PortPath } from '../../../../sim/emulators/pty/port-path.ts';
import { Pty } from '../../../../sim/emulators/pty/pty.ts';
import { Pca9685, PulseMeter } from '../../../hardware/arduino/devices.ts';

const ROOT = new URL('../../../../', import.meta.url);
const WAIT_MS = 60_000;

/** Each line on stdin is a statement. `block` holds the event loop until the test calls `unblock`. */
const sourceOf = (options: string, setup: string): string => `
import { subscribe } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { openBoard } from '${new URL('bin/index.ts', ROOT)}';
import { confirmBoards } from '${new URL('firmware/library/disturbances.ts', ROOT)}';
const five = createRequire('${ROOT}')('johnny-five');
let disturbances = 0;
subscribe('roost:disturbance', () => console.log('disturbance', ++disturbances));
const block = () => {
  while (!existsSync('unblock')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
};
const board = await openBoard(five, { port: import.meta.dirname + '/usb-Arduino*', ${options} });
${setup}
createInterface(process.stdin).on('line', (line) => eval(line));
console.log('ready');
`;

export type Rig = Awaited<ReturnType<typeof openRig>>;

export async function openRig(firmware: FirmwareName) {
  const folder = mkdtempSync(join(tmpdir(), 'roost-drives-'));
  const arduino = new Arduino({ hex: firmwareHex(firmware) });
  // StandardFirmata blinks its version first.
  arduino.advance(firmware === 'standard' ? 4000 : 50);
  const [shield, servoShield] = [new Pca9685(), new Pca9685()];
  arduino.attach(0x40, servoShield);
  arduino.attach(0x60, shield);
  const pacer = new Pacer({ timeline: realTimeline() });
  const pty = new Pty(await PortPath.take(join(folder, 'usb-Arduino_1'), 'port'), {
    onOpen() {},
    onClose() {},
    onBytes: (bytes) => arduino.feed(rig.cable(Buffer.from(bytes))),
    onFailure(reason) {
      throw new Error(reason);
    },
  });
  onTestFinished(() => {
    pacer.close();
    pty.destroy();
    rmSync(folder, { recursive: true });
  });
  await pty.plug();
  const outgoing: number[] = [];
  arduino.onBytes = (bytes) => outgoing.push(...bytes);

  const rig = {
    arduino,
    shield,
    servoShield,
    pty,
    meter: new PulseMeter(arduino),
    output: '',
    /** What the cable does to the bytes for the board. */
    cable: (bytes: Buffer): Buffer => bytes,
    /** Called once per emulated millisecond. */
    onSample() {},
    async until(what: string, isSo: () => boolean): Promise<void> {
      for (const endMs = performance.now() + WAIT_MS; !isSo(); await sleep(5))
        if (performance.now() > endMs) throw new Error(`timed out until ${what}\n${rig.output}`);
    },
    /** Lets emulated time pass. */
    pass(ms: number): Promise<void> {
      const toMs = arduino.nowMs + ms;
      return rig.until(`${ms} ms have passed`, () => arduino.nowMs >= toMs);
    },
    unblock: () => writeFileSync(join(folder, 'unblock'), ''),
    /** Resolves when the program has run `setup`, or has ended. */
    async start(options: string, setup: string) {
      writeFileSync(join(folder, 'program.mjs'), sourceOf(options, setup));
      const child = spawn(process.execPath, ['program.mjs'], { cwd: folder });
      onTestFinished(() => void child.kill('SIGKILL'));
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (text) => {
          rig.output += text;
        });
      const program = {
        child,
        hasEnded: false,
        run: (statement: string) => void child.stdin.write(`${statement}\n`),
      };
      child.on('close', () => {
        program.hasEnded = true;
      });
      await rig.until('the program runs', () => /^ready$/m.test(rig.output) || program.hasEnded);
      return program;
    },
  };
  pacer.add({
    nowMs: arduino.nowMs,
    advance(toMs) {
      while (arduino.nowMs + 1 <= toMs) {
        arduino.advance(arduino.nowMs + 1);
        rig.onSample();
      }
      if (outgoing.length > 0) pty.write(Uint8Array.from(outgoing.splice(0)));
    },
  });
  return rig;
}
