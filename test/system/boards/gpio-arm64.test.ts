/**
 * The GPIO of a Raspberry Pi with the real package, on an emulated ARM: what scripts/gpio-arm64 runs there, and
 * how a pad's process dies, seen on the pins.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type ArmMachine, armMachine } from '../../../scripts/arm64/machine.ts';
import { type ChipEntry, readChipLog } from '../../hardware/gpio/arm64/chip-log.ts';
import { until } from '../../support/until.ts';

const root = join(import.meta.dirname, '../../..');
const LONG_MS = 900_000;
const RELAY = 17;
const CONTACT = 22;
const PULSE = 23;
const NOTHING = 'z'.repeat(64);

test(
  'the GPIO tests and smoke tests pass on ARM',
  async () => {
    const script = spawn(join(root, 'scripts/gpio-arm64'), { stdio: ['ignore', 'pipe', 'pipe'] });
    onTestFinished(() => void script.kill());
    let text = '';
    for (const stream of [script.stdout, script.stderr]) {
      stream.on('data', (bytes: Buffer) => {
        text += bytes.toString();
      });
    }
    const exitCode = await new Promise((resolve) => script.once('close', resolve));
    const last = text.trimEnd().split('\n').at(-1);
    expect(last, text).toMatch(/^\d+ passed, 0 failed$/);
    expect(Number.parseInt(last!, 10)).toBeGreaterThan(75);
    expect(exitCode).toBe(0);
  },
  LONG_MS,
);

describe('a pad with a closed relay', () => {
  let arm: ArmMachine;
  let pad: ChildProcess | null = null;
  let said = '';
  const path = (name: string) => join(arm.folder, `gpio-chip-${name}`);
  const of = (pin: number): ChipEntry[] => readChipLog(path('log')).filter((e) => e.pin === pin);
  /** What was done with the relay's pin last. */
  const relay = (count: number) =>
    of(RELAY)
      .slice(-count)
      .map(({ what }) => what);

  beforeAll(() => {
    arm = armMachine(root);
  }, LONG_MS);
  afterAll(() => arm.dispose());
  afterEach(() => {
    pad?.kill('SIGKILL');
    pad = null;
  });

  /** Started, with a robot on it, its relay closed and its dead-man fed. */
  async function power(end: 'hold' | 'exit' | 'throw'): Promise<ChildProcess> {
    truncateSync(path('log'));
    writeFileSync(path('pins'), `${NOTHING.slice(0, CONTACT)}l${NOTHING.slice(CONTACT + 1)}`);
    said = '';
    const child = arm.start(['test/hardware/gpio/arm64/pad-program.ts', end], { chip: true });
    pad = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (bytes: Buffer) => {
        said += bytes.toString();
      });
    }
    const isOn = () => of(RELAY).some(({ what }) => what === 'high');
    await until('the relay closes', () => isOn() || child.exitCode !== null, 120_000);
    expect(isOn(), said).toBe(true);
    return child;
  }

  const ended = async (child: ChildProcess) => {
    await until('the process is gone', () => hasEnded(child), 60_000);
  };
  const pulsesIn = async (ms: number) => {
    const before = of(PULSE).length;
    await sleep(ms);
    return of(PULSE).length - before;
  };

  /** The pin of the relay stays, and only the timer opens it. */
  async function expectNoPulses(): Promise<void> {
    // The signal may take a while to arrive.
    await until('the pulses stop', async () => (await pulsesIn(2000)) === 0, 60_000);
    expect(relay(1)).toEqual(['high']);
  }

  test(
    'sends pulses until it is killed',
    async () => {
      const child = await power('hold');
      await until('pulses', () => of(PULSE).length > 30, 60_000);
      const times = of(PULSE).map(({ atMs }) => atMs);
      const steps = times.slice(1).map((atMs, index) => atMs - times[index]!);
      const middle = steps.toSorted((a, b) => a - b)[Math.floor(steps.length / 2)]!;
      // A busy machine only makes it longer. test/hardware/link/dead-man.test.ts checks the period in virtual time.
      expect(middle).toBeGreaterThan(95);
      child.kill('SIGKILL');
      await expectNoPulses();
    },
    LONG_MS,
  );

  test(
    'sends no pulses while frozen, and opens the relay and releases its pins after SIGTERM',
    async () => {
      const child = await power('hold');
      await until('pulses', () => of(PULSE).length > 8, 60_000);
      child.kill('SIGSTOP');
      await expectNoPulses();
      child.kill('SIGTERM');
      child.kill('SIGCONT');
      await ended(child);
      expect(relay(2), said).toEqual(['low', 'given back']);
      expect(child.exitCode).toBe(0);
    },
    LONG_MS,
  );

  test.each(['exit', 'throw'] as const)(
    'opens the relay when its process ends by %s',
    async (end) => {
      const child = await power(end);
      await ended(child);
      // The package gives its pins back by itself, as they are.
      expect(relay(2), said).toEqual(['low', 'given back']);
      expect(child.exitCode).toBe(end === 'exit' ? 0 : 1);
    },
    LONG_MS,
  );
});

function hasEnded(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}
