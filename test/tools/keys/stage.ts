/** Members that only have keys, in one process: real files, codecs and links over an air in memory. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type MemberKeys, openMemberKeys } from '../../../firmware/member/member-keys.ts';
import { loadStartKeys, type StartKeys } from '../../../firmware/member/start-keys.ts';
import { nodeCrypto, nodeKeyWrap } from '../../../firmware/platform/crypto.ts';
import type { FileLayer } from '../../../firmware/store/disk.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import type { Radio, RadioListener, Timer } from '../../../src/runtime/ports.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { Link } from '../../../src/wire/link.ts';
import { ADMINISTRATOR } from '../../../src/wire/service-frames.ts';

export const ROSTER: Roster = {
  robots: [
    { id: 'r1', rank: 1 },
    { id: 'r2', rank: 2 },
    { id: 'r3', rank: 3 },
  ],
  pads: [{ id: 'p1', guard: 'controller' }],
};

/** The configuration of a zone, as far as keys are concerned; each member has a key file of its own. */
export function zoneIn(folder: string) {
  return {
    file: join(folder, 'swarm.yaml'),
    swarm: 'test',
    zone: 'hall',
    key: { file: join(folder, '%id.key') },
    state: join(folder, 'state'),
    roster: ROSTER,
  };
}

/** What radios can be opened on. */
interface Medium {
  open(listener: RadioListener): Radio;
}

export class Air implements Medium {
  private readonly listeners = new Set<RadioListener>();
  /** All frames that were sent. */
  readonly sent: Uint8Array[] = [];
  isDown = false;

  open(listener: RadioListener): Radio {
    this.listeners.add(listener);
    queueMicrotask(() => listener.onLink(!this.isDown, this.isDown ? 'the air is down' : 'up'));
    return {
      mtuBytes: 255,
      send: (frame) => {
        this.sent.push(frame);
        for (const other of this.listeners) if (other !== listener) other.onFrame(frame);
      },
      close: async () => {
        this.listeners.delete(listener);
      },
    };
  }
}

export class Station {
  readonly id: string;
  readonly index: number;
  readonly log: string[] = [];
  readonly codec: FrameCodec;
  readonly link: Link;
  readonly start: StartKeys;
  private readonly keys: MemberKeys;
  private readonly radio: Radio;
  private timerAtMs: number | null = null;
  private nowMs = 0;
  private wake: () => void = () => {};

  /** Starts with what its files say. */
  constructor(air: Medium, folder: string, index: number, boot = 1, files?: FileLayer) {
    const zone = zoneIn(folder);
    const { swarm, zone: zoneName, state } = zone;
    this.index = index;
    this.id = [...ROSTER.robots, ...ROSTER.pads][index]!.id;
    mkdirSync(state, { recursive: true });
    this.start = loadStartKeys(zone, this.id, {});
    const { ring, kek } = this.start;
    this.codec = new FrameCodec({
      crypto: nodeCrypto,
      ring,
      kekOf: (member) => (member === index ? kek : null),
      swarm,
      zone: zoneName,
      roster: ROSTER,
    });
    const say = (level: string) => (message: string) => this.log.push(`${level} ${message}`);
    this.keys = openMemberKeys({
      self: index,
      id: this.id,
      swarm,
      zone: zoneName,
      folder: state,
      ring,
      kek,
      wrap: nodeKeyWrap,
      codec: this.codec,
      clock: { nowMs: () => this.nowMs },
      makeTimer: (fire) => this.createTimer(fire),
      answerEveryMs: 0,
      log: { info: say('info'), warn: say('warn'), error: say('error') },
      answer: (keyed) => this.radio.send(this.link.seal(keyed)!),
      roll: (keyId) => {
        const header = { source: ADMINISTRATOR, boot: 0, sequence: 0 };
        this.radio.send(this.codec.seal(header, { kind: 'roll', keyId })!);
      },
      ...(files === undefined ? {} : { files }),
    });
    this.link = new Link(this.codec, index, this.keys.watch);
    this.link.startBoot(boot);
    this.radio = air.open({
      onFrame: (frame) => this.hear(frame),
      onDrop: () => {},
      onLink: () => {},
    });
  }

  private createTimer(fire: () => void): Timer {
    this.wake = fire;
    return {
      set: (atMs) => {
        this.timerAtMs = atMs;
      },
    };
  }

  hear(frame: Uint8Array): void {
    const received = this.link.receive(frame);
    if (received.type === 'aside') this.keys.take(received.aside);
  }

  /** Advances the member's clock, and fires its timer if it is due. */
  wait(forMs: number): void {
    this.nowMs += forMs;
    if (this.timerAtMs !== null && this.timerAtMs <= this.nowMs) this.wake();
  }

  /** Broadcasts a message. */
  speak(): Uint8Array {
    const frame = this.link.seal({ kind: 'claim', epoch: 1 })!;
    this.radio.send(frame);
    return frame;
  }

  hears(frame: Uint8Array): string {
    const opened = this.codec.open(frame);
    return typeof opened === 'string' ? opened : 'heard';
  }

  async stop(): Promise<void> {
    await this.radio.close();
    await this.keys.close();
  }
}
