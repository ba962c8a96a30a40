/**
 * Runs a program for a day of virtual time on the code of any checkout since 0.3.0: its swarm file,
 * its program protocol and its roles. The members exchange their messages without loss.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import semver from 'semver';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import type { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { Role, RoleInput, RoleOutput } from '../../../src/roles/index.ts';
import type { Outcome } from './outcome.ts';
import type { Program } from './programs.ts';
import { HOUR, MINUTE, Rover } from './rover.ts';

type Code = typeof import('../../../firmware/config/load.ts') &
  typeof import('../../../firmware/config/defaults.ts') &
  typeof import('../../../hardware/program/own-robot.ts') &
  typeof import('../../../hardware/program/read-report.ts') &
  typeof import('../../../src/protocol/index.ts') &
  typeof import('../../../src/runtime/incarnation.ts');

const MODULES = [
  'firmware/config/load.ts',
  'firmware/config/defaults.ts',
  'hardware/program/own-robot.ts',
  'hardware/program/read-report.ts',
  'src/protocol/index.ts',
  'src/runtime/incarnation.ts',
];
const NEVER = Number.POSITIVE_INFINITY;
const LEAVE_MS = 9000;

interface Member {
  readonly self: number;
  readonly role: Role;
  readonly body?: OwnRobot;
  boot: number;
  sequence: number;
}

/** The settings that `roost init` wrote at the time, with a slower heartbeat to save CPU time. */
function swarmFile({ since }: Program, robots: number): string {
  return JSON.stringify({
    swarm: 'yard',
    zone: 'main',
    key: { file: './swarm.key' },
    radio: { mqtt: 'mqtt://127.0.0.1:1883' },
    ...(semver.gte(since, '0.5.0') && { signedCommands: ['repair'] }),
    timing: { profile: 'wifi', beatMs: 5000, leaseMs: 60_000 },
    charging: { requestBelow: 30, topUpBelow: 50, chargeTo: 90, criticalBelow: 10 },
    robots: Array.from({ length: robots }, (_, index) => ({
      id: `r${index + 1}`,
      rank: index + 1,
      board: { own: true, leaveMs: LEAVE_MS },
    })),
    pads: [
      {
        id: 'p1',
        board: { own: true },
        ...(semver.gte(since, '0.4.0') && { waitUntilClear: true }),
      },
    ],
  });
}

function loadConfig(code: Code, text: string): SwarmConfig {
  const folder = mkdtempSync(join(tmpdir(), 'roost-day-'));
  try {
    writeFileSync(join(folder, 'swarm.yaml'), text);
    return code.loadSwarm(join(folder, 'swarm.yaml'), { env: {} });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

class Site {
  readonly alarms = new Set<string>();
  private nowMs = 0;
  private poweredUntilMs = 0;
  private readonly members: Member[];
  private readonly inbox: [Member, RoleInput][] = [];
  private readonly timers: { dueMs: () => number | null; fire: () => void }[] = [];
  private readonly lastLines = new Map<Rover, string>();
  private readonly code: Code;
  private readonly rovers: readonly Rover[];

  constructor(code: Code, config: SwarmConfig, rovers: readonly Rover[]) {
    this.code = code;
    this.rovers = rovers;
    this.members = [...rovers, null].map((rover, self) => this.start(config, self, rover));
  }

  private start(swarm: SwarmConfig, self: number, rover: Rover | null): Member {
    const { createRole, freshDurable, robotCharging } = this.code;
    const { roster, timing, queue } = swarm;
    const config = { roster, timing, self, ...queue, undockMs: rover ? LEAVE_MS : 0 };
    const start = { roost: '', config, durable: freshDurable(100 + self), seed: self + 1 };
    const body = rover && this.openBody(self, rover);
    const charging = robotCharging(swarm, `r${self + 1}`);
    const role = body
      ? createRole({ ...start, role: 'robot', charging, report: body.report() })
      : createRole({ ...start, role: 'pad', report: { contact: null, fault: null, alarm: null } });
    const member = { self, role, ...(body && { body }), boot: 0, sequence: 0 };
    this.inbox.push([member, { type: 'start', offPad: !!body, reason: 'start' }]);
    const fire = () => this.inbox.push([member, { type: 'tick' }]);
    this.timers.push({ dueMs: () => role.nextDeadlineMs(), fire });
    return member;
  }

  private openBody(self: number, rover: Rover): OwnRobot {
    const body = new this.code.OwnRobot(
      {
        clock: { nowMs: () => this.nowMs },
        makeTimer: (fire) => this.makeTimer(fire),
        onReport: (report) => this.inbox.push([this.members[self]!, { type: 'body', report }]),
        pads: ['p1'],
        memory: { remembered: null, store: { save: async () => {} } },
        leaveMs: LEAVE_MS,
        maxLeaveMs: LEAVE_MS,
        crossingMs: 0,
      },
      (command) => {
        rover.obey(command);
        this.lastLines.delete(rover);
      },
      'the program is starting',
    );
    this.report(rover, body);
    return body;
  }

  private makeTimer(fire: () => void) {
    let dueMs: number | null = null;
    const set = (atMs: number | null): void => {
      dueMs = atMs;
    };
    const fireOnce = (): void => {
      set(null);
      fire();
    };
    this.timers.push({ dueMs: () => dueMs, fire: fireOnce });
    return { set };
  }

  private report(rover: Rover, body: OwnRobot): void {
    const line = JSON.stringify(rover.report);
    if (line === this.lastLines.get(rover)) return;
    this.lastLines.set(rover, line);
    const reading = this.code.readRobotLine(line);
    if (reading.issue) throw new Error(`${line}: ${reading.issue.what}`);
    body.hear(reading.values, reading.bad);
  }

  passSecond(): void {
    const endMs = this.nowMs + 1000;
    while (this.nowMs < endMs) {
      for (const [member, input] of this.inbox)
        for (const output of member.role.step(input, this.nowMs)) this.handle(member, output);
      this.inbox.length = 0;
      const dues = this.timers.map(({ dueMs }) => dueMs() ?? NEVER);
      this.nowMs = Math.min(endMs, Math.max(this.nowMs + 1, Math.min(...dues)));
      for (const [index, dueMs] of dues.entries())
        if (dueMs <= this.nowMs) this.timers[index]!.fire();
    }
    for (const [self, rover] of this.rovers.entries()) {
      rover.step(this.nowMs < this.poweredUntilMs);
      this.report(rover, this.members[self]!.body!);
    }
  }

  private handle(member: Member, output: RoleOutput): void {
    if (output.do === 'assertion-failed') throw new Error(output.assumption);
    if (output.do === 'persist') member.boot = output.durable.boot;
    if (output.do === 'body') member.body!.command(output.command);
    if (output.do === 'pad-body')
      this.poweredUntilMs = output.command.on ? output.command.untilMs : 0;
    if (output.do === 'event' && output.event.event === 'alarm') this.alarms.add(output.event.code);
    if (output.do !== 'send') return;
    member.sequence += 1;
    const { self: from, boot, sequence } = member;
    const { message } = output;
    for (const to of this.members)
      if (to === member ? output.self : output.air)
        this.inbox.push([to, { type: 'message', from, boot, sequence, message, proven: true }]);
  }
}

/** The outcome comes from the true state of the robots. Only the alarms are Roost's own. */
export async function runDay(checkout: string, program: Program): Promise<Outcome> {
  const modules = await Promise.all(MODULES.map((path) => import(join(checkout, path))));
  const code: Code = Object.assign({}, ...modules);
  const { rivalAt, seconds = 24 * HOUR } = program;
  const rover = new Rover(program);
  const rovers = [rover, ...(rivalAt ? [new Rover({ startsAt: rivalAt })] : [])];
  const site = new Site(code, loadConfig(code, swarmFile(program, rovers.length)), rovers);
  let [worked, workedFirst, pulled, lowest] = [0, 0, 0, 100];
  while (rover.second < seconds) {
    site.passSecond();
    // A body sends `approach` only after a save, which is a promise.
    await null;
    if (rover.isWorking) worked += 1;
    if (rover.second <= HOUR / 2) workedFirst = worked;
    if (rover.isPlugged && rover.isMoving) pulled += 1;
    lowest = Math.min(lowest, rover.percent);
  }
  return {
    workMinutes: Math.round(worked / MINUTE),
    firstWorkMinutes: Math.round(workedFirst / MINUTE),
    dockings: rover.dockings,
    lowestPercent: Math.round(lowest),
    cableSeconds: pulled,
    alarms: [...site.alarms].sort(),
  };
}
