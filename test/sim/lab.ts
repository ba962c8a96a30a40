/** Three robots in real time with the default leases, which charge only on command. */
import { expect } from 'vitest';
import { LinkCuts } from '../../sim/faults/cuts.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { makeStage, type StageOptions } from './stage.ts';

export const GUARDS = ['controller', 'robots', 'hub'] as const;
/** The docked lease, and some time to act on its end. */
export const EXPIRY_MS = 190_000;
/** Longer than the drive to a pad. */
export const DRIVE_MS = 60_000;

export function makeLab({
  hasSensor = false,
  ...options
}: StageOptions & { hasSensor?: boolean } = {}) {
  const stage = makeStage({ robots: 3, speed: 1, ...options });
  const { swarm } = stage;
  if (!hasSensor) for (const { index } of swarm.padControllers) swarm.sensorless.add(index);
  const [r1, r2, r3] = swarm.robots as [Host, Host, Host];
  /** The commands to approach or leave, such as `r1 leave`. */
  const moves: string[] = [];
  /** The codes of all alarms so far. */
  const raised: string[] = [];
  swarm.observers.push({
    onDrive({ name }, command) {
      if (command.do === 'approach' || command.do === 'leave') moves.push(`${name} ${command.do}`);
    },
    onEvent(_, event) {
      if (event.event === 'alarm') raised.push(event.code);
    },
  });
  const run = (forMs: number): void => {
    stage.run(forMs);
    expect(swarm.failure).toBeNull();
  };
  const carryAway = (robot: Host, percent = 60): void => robotBodyOf(robot)!.carryAway(percent);
  const cuts = new LinkCuts(swarm.network, swarm.hosts.length + 1);
  run(10);
  for (const robot of swarm.robots) carryAway(robot);
  run(10_000);
  return {
    swarm,
    r1,
    r2,
    r3,
    moves,
    raised,
    run,
    carryAway,
    cuts,
    /** Returns the function that restores the links. */
    cutOff: ({ station }: Host) => cuts.cut((from, to) => from === station || to === station),
    alarms: () => swarm.processes.flatMap(({ role }) => role?.describe().alarms ?? []),
    dock(robot: Host): void {
      robot.command('charge');
      run(DRIVE_MS);
      expect(phaseOf(robot)).toBe('charging');
      moves.length = 0;
    },
    body: robotBodyOf(r1)!,
    /** Sends r1 on its way to a pad. */
    setOut(): void {
      r1.command('charge');
      run(15_000);
      expect(robotBodyOf(r1)!.dockState).toBe('approaching');
    },
    /** Whether r2, which needs the pad from now on, is sent within this time. */
    isNextSent(withinMs = EXPIRY_MS + DRIVE_MS): boolean {
      r2.command('charge');
      run(withinMs);
      return moves.includes('r2 approach');
    },
    /** Cuts the power of these members, and switches them on again. */
    reboot(...hosts: Host[]): void {
      run(100);
      for (const host of hosts) host.crash('fault', false);
      run(1000);
      for (const host of hosts) host.start();
      run(20_000);
    },
    release(pad = 0): void {
      for (const host of swarm.processes) host.command('release', pad);
    },
    /** Sends `release --moved` to the pad's controller, or else to a robot that guards it. */
    declareMoved({ name }: Host, pad = 0): void {
      const guards = swarm.acceptorsOf(pad).filter(({ alive }) => alive);
      const taker =
        guards.find(({ isRobot }) => !isRobot) ??
        guards.find((host) => host.role!.describe().leader === host.name) ??
        guards[0]!;
      taker.command('release', pad, { moved: name });
    },
  };
}

export function phaseOf({ role }: Host): unknown {
  return role!.describe().phase;
}
