/** A role on a stage: its body is a script, its peers are what the test says they are. */

import type { Enter, Fence, notesOf, Output } from '../../../src/protocol/index.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import type { PolicyName } from '../../../src/roles/charging/policy.ts';
import type { Verb } from '../../../src/roles/member/orders.ts';
import { PadController } from '../../../src/roles/pad/pad.ts';
import { Robot } from '../../../src/roles/robot/robot.ts';
import type { Role, RoleInput, RoleOutput } from '../../../src/roles/role.ts';
import * as msg from '../protocol/messages.ts';
import { fence, LAN, line, rosterOf, Stepper, settled } from '../protocol/stage.ts';

/** Scripts set the battery in jumps, so every reading counts at once. supervision.test.ts has the default. */
const CHARGING = { requestBelow: 35, chargeTo: 90, criticalBelow: 10, settleMs: 0 };
/** How `take` shows the commands to the body. */
export const LEAVE = 'body {"do":"leave"}';
export const STOP = 'body {"do":"stop"}';
export const WORK = 'body {"do":"work"}';
export const WAIT = 'body {"do":"wait","pad":0,"ahead":0}';
export const APPROACH = 'body {"do":"approach","pad":0}';

export const UNDOCK_MS = 200;

export const AWAY: BodyReport = {
  place: 'away',
  batteryPercent: 80,
  charging: null,
  fault: null,
  alarm: null,
};

export function config(self: number, pads = 1) {
  return { roster: rosterOf({ pads }), timing: LAN, self, maxOvertakes: 4, undockMs: UNDOCK_MS };
}

/** What a role does and says, in lines; its protocol's talk is left out unless asked for. */
function show(output: RoleOutput): string {
  switch (output.do) {
    case 'body':
      return `body ${JSON.stringify(output.command)}`;
    case 'pad-body':
      return output.command.on ? `power on until ${output.command.untilMs}` : 'power off';
    case 'role-event':
      return output.event.event === 'body'
        ? `phase ${output.event.phase} ${output.event.battery}`
        : `status ${JSON.stringify(output.event)}`;
    case 'reply':
      return `reply ${output.ticket} ${output.error ?? 'ok'}`;
    case 'finished':
      return 'finished';
    case 'transition':
      return '';
    default:
      // alarms.test.ts checks the codes.
      if (output.do === 'event' && output.event.event === 'alarm')
        return `* alarm reason=${output.event.reason}`;
      return line(output as Output);
  }
}

export class RoleActor<R extends Role> extends Stepper<RoleInput, RoleOutput> {
  readonly role: R;

  constructor(role: R, offPad: boolean) {
    super();
    this.role = role;
    this.step({ type: 'start', offPad, reason: 'start' });
  }

  nextDeadlineMs(): number | null {
    return this.role.nextDeadlineMs();
  }

  step(input: RoleInput): this {
    for (const output of this.role.step(input, this.now)) this.record(output);
    return this;
  }

  take(pattern = /^(body|power|phase|reply|finished|\* alarm)/): string[] {
    return this.outputs
      .splice(0)
      .map(show)
      .filter((shown) => pattern.test(shown));
  }
}

interface RobotOptions {
  readonly pads?: number;
  readonly policy?: PolicyName | undefined;
  readonly settleMs?: number;
  readonly offDock?: 'onboard' | undefined;
  readonly notes?: ReturnType<typeof notesOf> | undefined;
  readonly learned?: ConstructorParameters<typeof Robot>[5];
}

export class RobotActor extends RoleActor<Robot> {
  report: BodyReport;
  private lastEnter: Enter | null = null;

  constructor(report: Partial<BodyReport> = {}, options: RobotOptions = {}) {
    const { pads = 1, notes, learned, offDock, ...charging } = options;
    const full = { ...AWAY, ...report };
    const durable = settled(rosterOf({ pads }));
    const robot = new Robot(
      config(0, pads),
      { ...durable, ...(notes && { notes: { ...notes, savedInBoot: durable.boot } }) },
      42,
      { ...CHARGING, ...charging, ...(offDock && { offDock }) },
      full,
      learned,
    );
    super(robot, full.place === 'away');
    this.report = full;
  }

  override step(input: RoleInput): this {
    const before = this.outputs.length;
    super.step(input);
    for (const output of this.outputs.slice(before))
      if (output.do === 'send' && output.message.kind === 'enter') this.lastEnter = output.message;
    return this;
  }

  body(change: Partial<BodyReport>): this {
    this.report = { ...this.report, ...change };
    return this.step({ type: 'body', report: this.report });
  }

  /** Reports these places one after another. */
  move(...places: BodyReport['place'][]): this {
    for (const place of places) this.body({ place });
    return this;
  }

  command(verb: Verb, ticket = 1): this {
    return this.step({ type: 'command', verb, ticket });
  }

  /** Gives it the token and the lease that it asks for. */
  admit(): this {
    return this.offerToken(fence(5, 10)).renew();
  }

  offerToken(at: Fence): this {
    return this.hear(1, msg.token(at));
  }

  renewIfAsked(): this {
    return this.lastEnter ? this.renew() : this;
  }

  /** Answers the last ENTER that it sent. */
  renew(leaseMs = LAN.leaseMs): this {
    if (!this.lastEnter) throw new Error('no ENTER');
    const { attempt, fence: asked } = this.lastEnter;
    return this.hear(3, msg.admit(asked, attempt, { leaseMs }));
  }

  /** Renews its lease for so long, as the pad would. */
  stay(forMs: number): this {
    for (let endMs = this.now + forMs; this.now < endMs;) {
      const before = this.lastEnter;
      this.wait(Math.min(LAN.leaseMs / 3 + 1, endMs - this.now));
      if (this.lastEnter !== before) this.renew();
    }
    return this;
  }

  /** On the pad and charging, with what it said so far taken. */
  static charging(report: Partial<BodyReport> = {}): RobotActor {
    const robot = new RobotActor({ batteryPercent: 30, ...report }).admit();
    robot.move('approaching', 'docked');
    robot.take();
    return robot;
  }
}

/** Its pad answers at once, so no time on the pad counts as an outage of the controller. */
export class AnsweredRobot extends RobotActor {
  override step(input: RoleInput): this {
    const before = this.outputs.length;
    super.step(input);
    const hasAsked = this.outputs
      .slice(before)
      .some((output) => output.do === 'send' && output.message.kind === 'enter');
    return hasAsked ? this.renew() : this;
  }
}

export function padActor(
  contact: boolean | null = null,
  fault: string | null = null,
): RoleActor<PadController> {
  const durable = settled(rosterOf({}));
  const pad = new PadController(config(3), durable, 42, { contact, fault, alarm: null });
  return new RoleActor(pad, false);
}
