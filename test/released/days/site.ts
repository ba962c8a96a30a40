/**
 * A swarm in virtual time on the code of any checkout since 0.3.0: its swarm file and its roles.
 * The members exchange their messages without loss.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import semver from 'semver';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import type { OwnRobot, OwnRobotPorts } from '../../../hardware/program/own-robot.ts';
import type { Role, RoleInput, RoleOutput } from '../../../src/roles/index.ts';
import { importFrom } from '../checkout.ts';
import type { Program } from './programs.ts';

export type Code = typeof import('../../../firmware/config/load.ts') &
  typeof import('../../../firmware/settings/defaults.ts') &
  typeof import('../../../hardware/program/own-robot.ts') &
  typeof import('../../../hardware/program/read-report.ts') &
  typeof import('../../../src/protocol/index.ts') &
  typeof import('../../../src/runtime/incarnation.ts');

const MODULES = [
  'firmware/config/load.ts',
  'firmware/settings/defaults.ts',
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
function swarmFile({ since, offDock }: Program, robots: number): string {
  return JSON.stringify({
    swarm: 'yard',
    zone: 'main',
    key: { file: './swarm.key' },
    radio: { mqtt: 'mqtt://127.0.0.1:1883' },
    ...(semver.gte(since, '0.5.0') && { signedCommands: ['repair'] }),
    timing: { profile: 'wifi', beatMs: 5000, leaseMs: 60_000 },
    charging: { requestBelow: 30, topUpBelow: 50, chargeTo: 90, criticalBelow: 10, offDock },
    robots: Array.from({ length: robots }, (_, index) => ({
      id: `r${index + 1}`,
      rank: index + 1,
      board: { program: ['./drive'], leaveMs: LEAVE_MS },
    })),
    pads: [
      {
        id: 'p1',
        board: { program: ['./switch'] },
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

export async function loadCode(checkout: string): Promise<Code> {
  const modules = await Promise.all(MODULES.map((path) => importFrom(checkout, path)));
  return Object.assign({}, ...modules);
}

type OpenBody = (ports: OwnRobotPorts) => OwnRobot;

export class Site {
  readonly alarms = new Set<string>();
  nowMs = 0;
  private poweredUntilMs = 0;
  private readonly members: Member[];
  private readonly inbox: [Member, RoleInput][] = [];
  private readonly timers: { dueMs: () => number | null; fire: () => void }[] = [];
  private readonly code: Code;

  constructor(code: Code, program: Program, robots: readonly OpenBody[]) {
    const config = loadConfig(code, swarmFile(program, robots.length));
    this.code = code;
    this.members = [...robots, null].map((open, self) => this.start(config, self, open));
  }

  get isPadOn(): boolean {
    return this.nowMs < this.poweredUntilMs;
  }

  feed(self: number, input: RoleInput): void {
    this.inbox.push([this.members[self]!, input]);
  }

  deliver(): void {
    for (const [member, input] of this.inbox)
      for (const output of member.role.step(input, this.nowMs)) this.handle(member, output);
    this.inbox.length = 0;
  }

  /** Lets time pass until the next timer, or at most until `endMs`. */
  advance(endMs: number): void {
    const dues = this.timers.map(({ dueMs }) => dueMs() ?? NEVER);
    this.nowMs = Math.min(endMs, Math.max(this.nowMs + 1, Math.min(...dues)));
    for (const [index, dueMs] of dues.entries())
      if (dueMs <= this.nowMs) this.timers[index]!.fire();
  }

  private start(swarm: SwarmConfig, self: number, open: OpenBody | null): Member {
    const { createRole, freshDurable, robotCharging } = this.code;
    const { roster, timing, queue } = swarm;
    const config = { roster, timing, self, ...queue, undockMs: open ? LEAVE_MS : 0 };
    const start = { roost: '', config, durable: freshDurable(100 + self), seed: self + 1 };
    const body = open?.(this.bodyPorts(self));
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

  private bodyPorts(self: number): OwnRobotPorts {
    return {
      clock: { nowMs: () => this.nowMs },
      makeTimer: (fire) => this.makeTimer(fire),
      onReport: (report) => this.feed(self, { type: 'body', report }),
      pads: ['p1'],
      memory: { remembered: null, store: { save: async () => {} } },
      leaveMs: LEAVE_MS,
      maxLeaveMs: LEAVE_MS,
      crossingMs: 0,
    };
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
