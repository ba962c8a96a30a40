/** Smoke tests that start programs as a Raspberry Pi would. Each returns a problem, or null. */

import { execFileSync, spawn } from 'node:child_process';
import { createReadStream, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { finish } from './finish.ts';
import type { ArmMachine } from './machine.ts';

const ROOST = join(import.meta.dirname, '../../bin/roost');
const STEP_MS = 120_000;
/** A member on a slow radio waits some seconds for its turn, and more while it is emulated. */
const FIRST_FRAME_MS = 90_000;

interface Program {
  readonly name: string;
  readonly step: (arm: ArmMachine) => Promise<string | null>;
}

export const PROGRAMS: readonly Program[] = [
  { name: '@iiot2k/gpiox loads', step: packageAlone },
  { name: 'a machine without GPIO pins reports an error', step: noGpio },
  {
    name: 'roost pad on GPIO keeps its relay open, transmits, and releases its pins',
    step: padOnPins,
  },
];

/** The optional package is there, and is the one for this processor. */
async function packageAlone(arm: ArmMachine): Promise<string | null> {
  const program = "console.log(typeof require('@iiot2k/gpiox').init_gpio, process.arch)";
  const { text } = await finish(arm.start(['-e', program]), STEP_MS);
  return text.includes('function arm64') ? null : `cannot load @iiot2k/gpiox: ${text}`;
}

/** On a machine without pins the plugin says so, and what to do. */
async function noGpio(arm: ArmMachine): Promise<string | null> {
  const program = `
    const { openGpio } = await import('./hardware/link/gpio.ts');
    const makeTimer = (ring) => ({ set: () => setTimeout(ring, 0) });
    const io = await openGpio({ clock: { nowMs: () => 0 }, makeTimer });
    io.on('trouble', (text) => {
      console.log(text);
      void io.close();
    });
    io.digitalWrite(17, 0);`;
  const args = ['--input-type=module', '-e', program];
  const { text } = await finish(arm.start(args), STEP_MS);
  return text.includes('johnny-five: firmata') ? null : `unexpected output: ${text}`;
}

/**
 * A pad starts with its body on the pins, GPIO17 its relay and GPIO22 its contact (pad-pi.yaml), and its frames come out
 * at the other end of a wire: serialport's part for ARM opens, sets up and writes a port. It ends in order.
 */
async function padOnPins(arm: ArmMachine): Promise<string | null> {
  const chipLog = join(arm.folder, 'gpio-chip-log');
  writeFileSync(chipLog, '');
  const [near, far] = ['near', 'far'].map((name) => join(arm.folder, `radio-${name}`));
  const port = (path: string) => `pty,rawer,link=${path}`;
  const wire = spawn('socat', [port(near!), port(far!)], { stdio: 'ignore' });
  let pad: ReturnType<ArmMachine['start']> | null = null;
  try {
    await until(() => existsSync(near!) && existsSync(far!));
    writeSwarm(arm, near!);
    let heard = 0;
    const frames = createReadStream(far!).on('data', (bytes) => {
      heard += bytes.length;
    });
    frames.on('error', () => {});
    pad = arm.start(['bin/main.ts', 'pad', 'p1', '-c', 'swarm/swarm.yaml'], { chip: true });
    const ending = finish(pad, STEP_MS);
    const deadline = AbortSignal.timeout(FIRST_FRAME_MS);
    while (heard === 0 && pad.exitCode === null && !deadline.aborted) await sleep(100);
    pad.kill('SIGTERM');
    const { exitCode, text } = await ending;
    frames.destroy();
    if (heard === 0) return `the pad sent no frame; its output was: ${text}`;
    if (exitCode !== 0) return `the pad exited with code ${exitCode}: ${text}`;
  } finally {
    pad?.kill('SIGKILL');
    wire.kill();
  }
  const log = readFileSync(chipLog, 'latin1');
  const of = (pin: number) =>
    [...log.matchAll(RegExp(` ${pin} (.)\\n`, 'g'))].map(([, what]) => what).join('');
  return /^l+-$/.test(of(17)) && /^i-$/.test(of(22)) ? null : `unexpected pin activity: ${log}`;
}

/** By this machine: it is a file like any other. */
function writeSwarm(arm: ArmMachine, path: string): void {
  const argv = ['init', 'swarm', '--robots', '2', '--radio', 'plain'];
  execFileSync(ROOST, argv, { cwd: arm.folder, stdio: 'ignore' });
  const file = join(arm.folder, 'swarm/swarm.yaml');
  const swarm = readFileSync(file, 'utf8')
    .replace(/path: *[^ ,}\n]+/, `path: ${path}`)
    .replace('id: p1, board: virtual', 'id: p1, board: { johnny-five: gpio }');
  if (!swarm.includes(path) || !swarm.includes('gpio'))
    throw new Error(`roost init wrote an unexpected swarm file:\n${swarm}`);
  writeFileSync(file, swarm);
}

async function until(condition: () => boolean): Promise<void> {
  for (let tries = 0; !condition(); tries++) {
    if (tries > 100)
      throw new Error('socat did not create the serial ports; run scripts/provision');
    await sleep(100);
  }
}
