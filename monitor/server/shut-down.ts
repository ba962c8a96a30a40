/**
 * Shuts down a whole swarm gracefully. First all robots are held, then those on pads leave, and
 * only then do members stop: the other robots, the leader, the pads, and finally the gateway.
 * A parked robot stays on its pad, which keeps the others out.
 *
 * Each step is a command to the member itself. Every member that is not known to be offline is
 * asked, since a broker may have lost or withheld its status. A member counts as stopped only when
 * it has reported that. Every wait has a timeout.
 */

import { isAtPadPhase } from '../view/members.ts';
import type { MemberView, RobotView, SwarmView } from '../view/view.ts';
import type { CommandResult, MemberCommand } from './commander.ts';

interface ShutdownPorts {
  /** The current view of the swarm. */
  view(): SwarmView;
  /** Never rejects. */
  command(verb: MemberCommand['verb'], member: string): Promise<CommandResult>;
  sleep(ms: number): Promise<void>;
  nowMs(): number;
  /** Logs progress. */
  log(text: string): void;
}

export interface ShutdownPlan {
  readonly robots: readonly string[];
  /** Only pads with a controller. */
  readonly pads: readonly string[];
  /** The member that forwards the others' telemetry and commands, or null if there is none. */
  readonly gateway: string | null;
  /** The time allowed for robots to leave their pads, and for each group to stop. */
  readonly timeoutMs: number;
}

export interface ShutdownResult {
  readonly stopped: readonly string[];
  /** Members that were offline, or that have left no trace at the broker and did not answer. */
  readonly absent: readonly string[];
  /** Members that still run or did not respond, each with the reason. */
  readonly left: Readonly<Record<string, string>>;
}

const POLL_MS = 100;
/** Limits concurrent commands, whose replies would delay each other. */
const MAX_CONCURRENT = 32;
/** The gateway notices a stopped member only much later. A robot off the pads stops within this. */
const UNSEEN_END_MS = 2000;

export class Shutdown {
  private readonly plan: ShutdownPlan;
  private readonly ports: ShutdownPorts;
  private readonly stopped: string[] = [];
  private readonly missing: string[] = [];
  private readonly left: Record<string, string> = {};

  constructor(plan: ShutdownPlan, ports: ShutdownPorts) {
    this.plan = plan;
    this.ports = ports;
  }

  async run(): Promise<ShutdownResult> {
    const { plan, ports } = this;
    const { robots, pads, gateway } = plan;
    const absent = [...robots, ...pads].filter((id) => !this.mayRun(id));
    const asked = robots.filter((id) => this.mayRun(id));
    const answers = await this.all(asked, (id) => ports.command('quiesce', id));
    const up = asked.filter((id) => !this.isMissing(id, answers.get(id)!));
    if (up.length > 0) {
      const held = up.filter((id) => answers.get(id)!.ok);
      if (held.length === up.length) ports.log(`all robots are on hold (${up.join(', ')})`);
      for (const id of up.filter((one) => !held.includes(one)))
        ports.log(
          `cannot put ${id} on hold, so it may still go to a pad: ${answers.get(id)!.error}`,
        );
      // A robot that refuses this sender's signature would not leave either.
      await this.clearPads(up.filter((id) => !isWrongKey(answers.get(id)!)));
      for (const id of up.filter((one) => this.mayStayDocked(one)))
        ports.log(`${id} is parked, and may stay on ${this.robot(id)!.pad ?? 'its pad'}`);
    }
    const leader = this.leaderOf(up);
    const last = (id: string) => id === leader || id === gateway;
    await this.stop(up.filter((id) => !last(id)));
    if (leader !== null && leader !== gateway) await this.stop([leader]);
    // Missing robots are asked once more, along with the pads so that their timeouts overlap.
    const rest = [...asked.filter((id) => !up.includes(id)), ...pads];
    await this.stop(rest.filter((id) => this.mayRun(id) && id !== gateway));
    if (gateway !== null && this.mayRun(gateway)) await this.stop([gateway]);
    return { stopped: this.stopped, absent: [...absent, ...this.missing], left: this.left };
  }

  /** Polls until all robots are off the pads, since one may be admitted just as it is held. */
  private async clearPads(robots: readonly string[]): Promise<void> {
    const { plan, ports } = this;
    const untilMs = ports.nowMs() + plan.timeoutMs;
    const released = new Set<string>();
    for (;;) {
      const there = robots.filter((id) => isAtPad(this.robot(id)) && !this.mayStayDocked(id));
      if (there.length === 0) return;
      if (ports.nowMs() > untilMs) {
        ports.log(`still at a pad: ${there.join(', ')}; stopping the swarm anyway`);
        return;
      }
      const toRelease = there.filter((id) => !released.has(id));
      for (const id of toRelease) {
        released.add(id);
        ports.log(`${id} is leaving ${this.robot(id)?.pad ?? 'its pad'}`);
      }
      await this.all(toRelease, (id) => ports.command('release', id));
      await ports.sleep(POLL_MS);
    }
  }

  /** Any other robot must leave first, while the members that guard its way still run. */
  private mayStayDocked(id: string): boolean {
    const robot = this.robot(id);
    return !!robot?.parkedBy && robot.phase === 'charging';
  }

  private async stop(members: readonly string[]): Promise<void> {
    if (members.length === 0) return;
    const { plan, ports } = this;
    const answers = await this.all(members, (id) => ports.command('stop', id));
    const isUnseen = members.some((id) => this.isBehindGateway(id));
    if (isUnseen) await ports.sleep(UNSEEN_END_MS);
    const untilMs = ports.nowMs() + plan.timeoutMs;
    const runs = (id: string) =>
      this.mayRun(id) && !(answers.get(id)?.ok && this.isBehindGateway(id));
    while (members.some((id) => runs(id) && answers.get(id)?.ok) && ports.nowMs() < untilMs)
      await ports.sleep(POLL_MS);
    const ended = members.filter((id) => !runs(id));
    for (const id of members.filter(runs)) {
      const answer = answers.get(id)!;
      if (this.isMissing(id, answer)) this.missing.push(id);
      else this.left[id] = answer.error ?? 'it accepted the command, but has not gone offline';
    }
    this.stopped.push(...ended);
    if (ended.length > 0) ports.log(`stopped: ${ended.join(', ')}`);
  }

  private async all(
    members: readonly string[],
    ask: (id: string) => Promise<CommandResult>,
  ): Promise<Map<string, CommandResult>> {
    const answers = new Map<string, CommandResult>();
    for (let from = 0; from < members.length; from += MAX_CONCURRENT) {
      const some = members.slice(from, from + MAX_CONCURRENT);
      const results = await Promise.all(some.map(ask));
      some.forEach((id, index) => {
        answers.set(id, results[index]!);
      });
    }
    return answers;
  }

  private robot(id: string): RobotView | undefined {
    return this.ports.view().robots[id];
  }

  private member(id: string): MemberView | undefined {
    const { robots, pads } = this.ports.view();
    return robots[id] ?? pads[id];
  }

  private mayRun(id: string): boolean {
    return this.member(id)?.online !== false;
  }

  /** Whether the member ignored a command that was sent, and nothing shows that it ever ran. */
  private isMissing(id: string, { outcome }: CommandResult): boolean {
    return outcome === 'no-answer' && this.ports.view().broker.up && hasNoTrace(this.member(id));
  }

  private isBehindGateway(id: string): boolean {
    const { gateway } = this.plan;
    return gateway !== null && id !== gateway;
  }

  private leaderOf(robots: readonly string[]): string | null {
    const { zones } = this.ports.view();
    const leaders = Object.values(zones).map(({ leader }) => leader);
    return robots.find((id) => leaders.includes(id)) ?? null;
  }
}

/** Whether neither a status nor a state of the member has arrived. */
export function hasNoTrace(member: MemberView | undefined): boolean {
  const { online = null, unknown, heardAtMs = null, stale = false } = member ?? {};
  return online === null && unknown === undefined && heardAtMs === null && !stale;
}

function isWrongKey({ code }: CommandResult): boolean {
  return code === 'wrong-signature' || code === 'unknown-key';
}

function isAtPad(robot: RobotView | undefined): boolean {
  return isAtPadPhase(robot?.phase);
}
