/** One member that records its trace, on a clock that the test moves. */
import { expect } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { makeRoster } from '../../../sim/world/rosters.ts';
import { freshDurable } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { Driver } from '../../../src/runtime/driver.ts';
import { createRole, type Incarnation } from '../../../src/runtime/incarnation.ts';
import { type TraceEvent, traceRecord } from '../../../src/runtime/trace.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { Link } from '../../../src/wire/link.ts';
import type { Report, ServiceFrame } from '../../../src/wire/service-frames.ts';

export const ROSTER = makeRoster(3, 1, 'controller');

export const CODEC = new FrameCodec({
  crypto: nodeCrypto,
  swarmKey: new Uint8Array(32).fill(9),
  keyId: 1,
  swarm: 'rare',
  zone: 'test',
  roster: ROSTER,
});

export function start(self: number) {
  const timing = LAN_TIMING;
  return {
    roost: 'test',
    config: { roster: ROSTER, timing, self, maxOvertakes: 4, undockMs: 1 },
    durable: { ...freshDurable(5), standing: 'member' as const },
    seed: 3,
  };
}

export const ROBOT: Incarnation & { role: 'robot' } = {
  ...start(0),
  role: 'robot',
  charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 },
  report: { place: 'away', batteryPercent: 60, charging: null, fault: null, alarm: null },
};

export function report(number: number): Report {
  return { kind: 'report', number, part: 0, parts: 1, bytes: Uint8Array.of(1, 2, 255) };
}

/** A member with a disk that is done at once, and r2 as the test wants it. */
export class MemberRig {
  readonly lines: string[] = [];
  readonly heard: ServiceFrame[] = [];
  readonly sent: Uint8Array[] = [];
  readonly link: Link;
  readonly peer = new Link(CODEC, 1);
  readonly driver: Driver;
  /** Asked at each moment at which an owner could speak from within what the member does. */
  speaks: () => boolean = () => false;
  private nowMs = 1000.5;
  private nonce = 0;
  private number = 0;

  constructor(incarnation: Incarnation = ROBOT) {
    const { self } = incarnation.config;
    this.link = new Link(CODEC, self);
    this.peer.startBoot(1);
    this.driver = new Driver(
      createRole(incarnation),
      {
        clock: { nowMs: () => this.nowMs },
        timer: { set: () => {} },
        // biome-ignore lint/suspicious/noThenProperty: a disk that is done at once.
        store: { save: () => ({ then: (done: () => void) => done() }) as never },
        radio: { mtuBytes: 255, send: (frame) => this.send(frame), close: async () => {} },
        link: this.link,
        body: { command: () => this.maySpeak() } as never,
      },
      {
        onEvent: (event) => this.write(self, event),
        onReply: () => this.maySpeak(),
        onFinished: () => {},
        onServiceFrame: (_from, serviceFrame) => {
          this.heard.push(serviceFrame);
          this.maySpeak();
        },
        onAssertionFailed: (assumption) => expect.fail(assumption),
        onDuplicateIdentity: () => this.driver.close(),
      },
      { self, roster: ROSTER, traceFrames: true, life: incarnation },
    );
    this.driver.feed({ type: 'start', offPad: true, reason: 'test' });
  }

  wait(ms: number): this {
    this.nowMs += ms;
    this.driver.feed({ type: 'tick' });
    return this;
  }

  say(): this {
    this.number += 1;
    this.driver.sealServiceFrame(report(this.number));
    return this;
  }

  hear(message: Parameters<Link['seal']>[0]): this {
    this.driver.hear(this.peer.seal(message)!);
    return this;
  }

  /** r2 proves that it is alive. */
  prove(): this {
    const answers = [{ to: 0, nonce: this.nonce, boot: 1, otherDisk: false }];
    return this.hear({ kind: 'welcome', answers });
  }

  events(): string[] {
    return this.lines.map((line) => JSON.parse(line).event);
  }

  private send(frame: Uint8Array): void {
    this.sent.push(frame);
    const opened = CODEC.open(frame);
    if (typeof opened !== 'string' && opened.message.kind === 'hello')
      this.nonce = opened.message.nonce;
    this.maySpeak();
  }

  private maySpeak(): void {
    if (this.speaks()) this.say();
  }

  private write(self: number, event: TraceEvent): void {
    const stamp = {
      t: 0,
      mono: this.nowMs,
      boot: this.driver.bootNumber,
      seq: this.lines.length + 1,
    };
    this.lines.push(JSON.stringify(traceRecord(ROSTER, self, event, stamp, (atMs) => atMs - 0.25)));
  }
}
