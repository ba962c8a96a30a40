/** A site with real durations: robots that work for six hours and charge for one. */
import { expect } from 'vitest';
import type { RobotBody } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { type TimingProfile, timingOf } from '../../src/radio/timing.ts';
import { SETTLE_MS } from '../../src/roles/charging/levels.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { makeStage, type Stage, type StageOptions } from '../sim/stage.ts';

export const MINUTE_MS = 60_000;

const BODIES = {
  workMs: 360 * MINUTE_MS,
  chargeMs: 60 * MINUTE_MS,
  driveMs: 30_000,
  restShare: 0.1,
  differ: 0,
};

export interface YardOptions
  extends Pick<StageOptions, 'pads' | 'guard' | 'corridors' | 'anonymous' | 'visitors' | 'late'> {
  readonly seed: number;
  readonly robots: number;
  readonly radio?: TimingProfile;
  /** With the lease and the time to leave that programs have by default. */
  readonly programs?: boolean;
  /** The pads cannot detect a robot on their contacts. */
  readonly sensorless?: boolean;
  /** The duration of a charge, if not an hour. */
  readonly chargeMs?: number;
}

interface Logged {
  readonly name: string;
  readonly atMs: number;
  readonly event: TraceEvent & Readonly<Record<string, unknown>>;
}

export interface Yard extends Stage {
  host(name: string): Host;
  /** The events of a kind so far, of one member or of all. */
  logged(kind: TraceEvent['event'], name?: string): Logged[];
}

export const bodyOf = (robot: Host) => robot.body as RobotBody;

/** A swarm that has just been switched on, in which nobody needs a pad yet. `absent`: never switched on. */
export function switchOn(options: YardOptions, absent: readonly string[] = []): Yard {
  const { radio = 'lan', programs, sensorless, chargeMs = BODIES.chargeMs, ...yard } = options;
  const passive = yard.guard === 'robots';
  const usual = timingOf(radio, { robots: yard.robots, passive, relayed: false });
  const timing = programs ? { ...usual, leaseMs: Math.max(usual.leaseMs, 30_000) } : usual;
  const stage = makeStage({
    ...yard,
    speed: 1,
    bodies: { ...BODIES, chargeMs },
    radio: RADIO_PROFILES[radio],
    timing,
  });
  const { swarm, schedule } = stage;
  const host = (name: string) => swarm.hostOf(name)!;
  for (const name of absent) host(name).dead = true;
  if (programs && !yard.corridors)
    for (const robot of swarm.robots) robot.config = { ...robot.config, undockMs: 10_000 };
  if (sensorless) for (const { index } of swarm.hosts) swarm.sensorless.add(index);
  const log: Logged[] = [];
  swarm.observers.push({
    onEvent: ({ name }, event) => log.push({ name, atMs: schedule.nowMs, event } as Logged),
  });
  stage.run(10);
  for (const robot of swarm.robots.filter(({ body }) => body)) {
    bodyOf(robot).carryAway(80);
    // It may have asked already, and believes the new level only after a while.
    robot.command('hold');
    schedule.after(SETTLE_MS + 1, () => robot.command('resume'));
  }
  const logged: Yard['logged'] = (kind, name) =>
    log.filter((line) => line.event.event === kind && (name ?? line.name) === line.name);
  return { ...stage, host, logged };
}

/** The same, four minutes later. */
export function open(options: YardOptions, absent: readonly string[] = []): Yard {
  const yard = switchOn(options, absent);
  yard.run(4 * MINUTE_MS);
  return yard;
}

/** It is the last one that has charged. */
export function visit({ run }: Stage, robot: Host): void {
  robot.command('charge');
  run(2 * MINUTE_MS);
  robot.command('release');
  run(MINUTE_MS);
}

export function expectToCharge({ run, swarm }: Stage, robot: Host): void {
  bodyOf(robot).carryAway(30);
  run(15 * MINUTE_MS);
  expect(swarm.failure).toBeNull();
  expect(
    bodyOf(robot).batteryPercent,
    `battery of ${robot.name}, 15 minutes after it was at 30`,
  ).toBeGreaterThan(33);
}

/** These hear each other, and all others nobody. */
export function connect({ swarm }: Stage, hosts: readonly Host[]): void {
  for (const from of swarm.hosts)
    for (const to of swarm.hosts)
      swarm.air.setLink(from.station, to.station, hosts.includes(from) && hosts.includes(to));
}

/** The network is down for everybody, and then the members reconnect one by one in this order. */
export function outage(stage: Stage, forMs: number, order = stage.swarm.hosts): void {
  connect(stage, []);
  stage.run(forMs);
  for (let back = 1; back <= order.length; back += 1) {
    connect(stage, order.slice(0, back));
    stage.run(700);
  }
}

/** As TCP does: nothing is lost, all comes late and in order, both ways. */
export function stall({ swarm, schedule }: Stage, host: Host, forMs: number): void {
  const { hear, outlet } = host;
  const held: (() => void)[] = [];
  host.hear = (...heard) => void held.push(() => host.hear(...heard));
  host.outlet = {
    send: (bytes) => void held.push(() => swarm.air.send(host.station, bytes)),
    heard() {},
    setReports() {},
    wake() {},
  };
  schedule.after(forMs, () => {
    Object.assign(host, { hear, outlet });
    for (const act of held) act();
  });
}

/** Who docks from now on, and who leaves a pad before it is full. It watches the bodies alone. */
export function watchPads({ swarm, schedule }: Stage) {
  const seen = { docked: [] as string[], thrownOff: [] as string[] };
  const onPad = new Set(swarm.robots.filter(({ body }) => body?.onPad != null));
  const look = (): void => {
    for (const robot of swarm.robots.filter(({ body }) => body)) {
      const { onPad: pad, batteryPercent } = bodyOf(robot);
      if (pad !== null && !onPad.has(robot)) seen.docked.push(robot.name);
      if (pad !== null) onPad.add(robot);
      else if (onPad.delete(robot) && batteryPercent! < 89)
        seen.thrownOff.push(`${robot.name} at ${batteryPercent} %`);
    }
    schedule.after(250, look);
  };
  look();
  return seen;
}

/** The robots need a pad one after the other, two minutes apart. */
export function lineUp({ run, host }: Yard, names: readonly string[]): void {
  for (const name of names) {
    bodyOf(host(name)).carryAway(34);
    run(2 * MINUTE_MS);
  }
}

/** A person carries the robot away, and states that to a guard of the first pad. */
export function removeRobot({ host }: Yard, name: string, guard = 'p1'): void {
  bodyOf(host(name)).carryAway(80);
  host(guard).command('release', 0, { moved: name });
}

export function restart({ run }: Stage, member: Host, afterMs: number): void {
  member.crash('fault', false);
  run(afterMs);
  member.start();
}
