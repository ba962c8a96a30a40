/**
 * The rovers of `roost init --board johnny-five`, from the packed package. They run the real johnny-five
 * and the real Arduino firmware. ROOST_CHARGES=20 runs the long shift.
 */

import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { installPackage } from '../../support/installed-package.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { prepareTapeSwarm, runTapeShift, type TapeSwarm } from './tape-swarm.ts';

const CHARGES = Number(process.env.ROOST_CHARGES ?? 4);
const MODULES = join(import.meta.dirname, '../../../node_modules');
/** The default of `openBoard`, and the time that the last grant may spend on its way. */
const DEAD_MAN_MS = 500 + 100;

const scratch = scratchFolder();
let roost: string;
let count = 0;
beforeAll(async () => {
  roost = await installPackage(join(scratch, 'installed'));
}, 600_000);

async function prepare(options: Partial<Parameters<typeof prepareTapeSwarm>[1]> = {}) {
  const folder = join(scratch, `site-${count++}`);
  const swarm = await prepareTapeSwarm(roost, { folder, seed: SEED, speed: 600, ...options });
  onTestFinished(() => swarm.close(), 120_000);
  return swarm;
}

const HEALTHY = { speed: 10, firstPercent: [80, 90] } as const;

/** Resolves with the floor's time from `interrupt` until the motor pins of the working r1 are low. */
async function timeToStop({ floor, watch }: TapeSwarm, interrupt: () => void): Promise<number> {
  const { wiring } = floor.rovers[0]!;
  const isDriving = () => wiring.duties.every((duty) => duty !== 0);
  // The patrol pauses before it turns, so the program is interrupted at the start of a leg.
  expect(await watch(120, () => isDriving() && wiring.duties[0]! < 0)).toBe(true);
  expect(await watch(120, () => isDriving() && wiring.duties[0]! > 0)).toBe(true);
  const stops = wiring.stoppedAtMs.length;
  interrupt();
  const atMs = floor.room.nowMs;
  expect(await watch(10, () => wiring.stoppedAtMs.length > stops)).toBe(true);
  return wiring.stoppedAtMs[stops]! - atMs;
}

test(`two rovers complete ${CHARGES} charges through an exception, a USB glitch and a reset`, {
  timeout: (CHARGES + 2) * 400_000,
}, async () => {
  const swarm = await prepare();
  const struck = await runTapeShift(swarm, CHARGES);
  const { charges, contacts, failures } = swarm.floor.judge.summary;
  console.log(
    JSON.stringify({ seconds: swarm.floor.room.nowMs / 1000, charges, contacts, struck }),
  );
  expect({ charges, contacts, failures }, swarm.logOf('r1') + swarm.logOf('r2')).toEqual({
    charges: CHARGES,
    contacts: { inLanes: 0, elsewhere: 0, withWalls: 0 },
    failures: [],
  });
  expect(new Set(struck).size).toBe(3);
});

describe('during a drive', () => {
  test.each(['SIGKILL', 'SIGSTOP'])('the Arduino stops the motors after %s', async (signal) => {
    const swarm = await prepare(HEALTHY);
    swarm.start('up');
    const tookMs = await timeToStop(swarm, () => process.kill(swarm.pidOf('r1'), signal));
    console.log(`the motors stopped ${tookMs} ms after ${signal}`);
    expect(tookMs).toBeLessThanOrEqual(DEAD_MAN_MS);
  });

  test.each(['process.exit()', 'undefined.length'])(
    'a program that accepts StandardFirmata has its motors stopped after %s',
    async (statement) => {
      const swarm = await prepare({ ...HEALTHY, firmware: 'standard' });
      const file = join(swarm.folder, 'motors.ts');
      const source = readFileSync(file, 'utf8');
      writeFileSync(file, source.replace('port: PORT', "port: PORT, deadMan: 'optional'"));
      // Opening the port again would reset the Arduino, and so stop the motors too.
      const last = `fs.writeFileSync('motors.ts', 'throw 1'); ${statement}`;
      swarm.start('robot', 'r1');
      await timeToStop(swarm, () => swarm.execute('r1', last));
      await swarm.watch(3);
      expect(swarm.floor.rovers[0]!.wiring.duties).toEqual([0, 0]);
    },
  );
});

test('the bench accepts the rover', async () => {
  const swarm = await prepare(HEALTHY);
  const bench = swarm.start('bench', 'r1', '--check', '--without-turn', 'r1', '--json');
  await bench.ended;
  expect(JSON.parse(bench.output().join('')), bench.log()).toMatchObject({
    mistakes: [],
    warnings: [],
  });
}, 600_000);

test('a rover stops in front of another one that stands on its tape', async () => {
  const swarm = await prepare({ speed: 10, firstPercent: [8, 10] });
  const [r1, r2] = swarm.floor.rovers.map(({ rover }) => rover);
  r2!.place([2.4, 0.3], -Math.PI / 2);
  // A new pad that has not heard r2 first waits for a docked lease.
  for (const member of ['pad p1', 'robot r1'])
    swarm.start(...member.split(' '), '--set', 'timing.dockedLeaseMs=30000');
  const gap = () => Math.hypot(...r1!.at.map((at, axis) => at - r2!.at[axis]!));
  expect(await swarm.watch(120, () => gap() < 0.35), swarm.output()).toBe(true);
  expect(await swarm.watch(60, () => r1!.lanes.length === 0)).toBe(true);
  expect(swarm.floor.judge.summary.contacts.inLanes).toBe(0);
}, 300_000);

test("the rover also works with the project's own johnny-five", async () => {
  const swarm = await prepare(HEALTHY);
  mkdirSync(join(swarm.folder, 'node_modules'));
  symlinkSync(join(MODULES, 'johnny-five'), join(swarm.folder, 'node_modules/johnny-five'));
  swarm.start('robot', 'r1');
  expect(await swarm.watch(120, () => swarm.floor.rovers[0]!.rover.isDriven)).toBe(true);
});

test.each(['program: [node, ./old.js]', 'own: true, run: [node, ./old.js]'])(
  "a CommonJS program with johnny-five's default options works with %s",
  async (board) => {
    const swarm = await prepare(HEALTHY);
    const at = (name: string) => join(swarm.folder, name);
    cpSync(join(import.meta.dirname, 'default-options.cjs'), at('old.js'));
    symlinkSync(MODULES, at('node_modules'));
    writeFileSync(at('package.json'), '{}');
    const file = readFileSync(at('swarm.yaml'), 'utf8');
    writeFileSync(at('swarm.yaml'), file.replaceAll('program: [node, ./rover.ts]', board));
    swarm.start('up');
    const { rover } = swarm.floor.rovers[0]!;
    expect(await swarm.watch(120, () => rover.isDriven), swarm.logOf('r1')).toBe(true);
    expect(await swarm.watch(5, () => !rover.isDriven)).toBeUndefined();
  },
);
